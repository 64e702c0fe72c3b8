package io.usher.core.model.broker;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.audit.Authorship;
import io.usher.core.model.host.Registration;
import java.util.Optional;

/**
 * The site's record of one of its brokers.
 *
 * @param apiAddress where clients, agents and other brokers reach its API, host:port
 * @param ticketKey public key that verifies the tickets it signs: X.509 encoding in base64, at most 512 characters
 * @param version version of the software, at most 64 characters
 * @param lead present only on the broker that recorded its leadership last
 * @param promotion why it is about to become the primary; empty unless it is
 * @param removed when it was removed from the site; its id is never used again
 * @param settings set by administrators
 * @param changed position of the latest change; serves as the etag
 * @param registered when it was added to the site, and by whom; empty for one that was added before the site recorded
 *     that
 * @param configured when its settings were last changed, and by whom; empty where they have not changed since the site
 *     records that
 */
public record BrokerProfile(
        BrokerId id,
        String apiAddress,
        String ticketKey,
        String version,
        Optional<Lead> lead,
        Optional<LeadCause> promotion,
        Optional<LogTime> removed,
        BrokerSettings settings,
        LogPosition changed,
        @AddedLater(level = 2) Optional<Authorship> registered,
        @AddedLater(level = 2) Optional<Authorship> configured) {

    public BrokerProfile {
        requireTexts(apiAddress, ticketKey, version);
    }

    /** Throws {@link IllegalArgumentException} when a text is outside its bounds. */
    public static void requireTexts(String apiAddress, String ticketKey, String version) {
        Registration.requireEndpoint(apiAddress);
        Identifier.requireText("ticket key", ticketKey, 512);
        Identifier.requireText("version", version, 64);
    }

    /** The same broker with another state of leadership. */
    public BrokerProfile withLead(Optional<Lead> now, Optional<LeadCause> ordered, LogPosition at) {
        return new BrokerProfile(
                id, apiAddress, ticketKey, version, now, ordered, removed, settings, at, registered, configured);
    }

    /**
     * The same broker with other settings.
     *
     * @param by author of the change
     */
    public BrokerProfile withSettings(BrokerSettings other, LogPosition at, Optional<Authorship> by) {
        return new BrokerProfile(
                id, apiAddress, ticketKey, version, lead, promotion, removed, other, at, registered, by);
    }

    /** The same broker after its removal from the site. */
    public BrokerProfile removedAt(LogTime time, LogPosition at) {
        return new BrokerProfile(
                id,
                apiAddress,
                ticketKey,
                version,
                Optional.empty(),
                Optional.empty(),
                Optional.of(time),
                settings,
                at,
                registered,
                configured);
    }

    /** Whether it belongs to the site. */
    public boolean isMember() {
        return removed.isEmpty();
    }
}
