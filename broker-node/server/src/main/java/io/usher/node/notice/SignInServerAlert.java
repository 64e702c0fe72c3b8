package io.usher.node.notice;

import io.usher.core.model.LogPosition;
import io.usher.core.model.audit.AuditChange;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.state.BrokerView;
import io.usher.node.api.NotificationMessages;
import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.section.DirectorySection;
import io.usher.node.siteconfig.section.HostAccountsSection;
import io.usher.node.siteconfig.section.OidcSection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies administrators when someone changes where passwords and tokens are sent. It reads the audit trail, so it
 * also finds a change that was undone at once. Blocks; for one thread at a time.
 */
public final class SignInServerAlert {

    /** A secondary keeps a change this long, in case the primary fails before it has sent it. */
    static final Duration KEPT_BY_SECONDARIES = Duration.ofMinutes(1);

    static final Duration GIVEN_UP_AFTER = Duration.ofMinutes(30);
    private static final Logger LOG = LoggerFactory.getLogger(SignInServerAlert.class);
    private static final List<String> KEYS = Stream.<ConfigKey<?>>of(
                    DirectorySection.SERVERS,
                    DirectorySection.CA,
                    OidcSection.ISSUER,
                    OidcSection.CA,
                    HostAccountsSection.ENABLED)
            .map(ConfigKey::name)
            .toList();

    private final NotificationMessages messages;
    private final Receiver receiver;
    private volatile LogPosition handled = LogPosition.NONE;
    private Instant pausedUntil = Instant.MIN;

    /**
     * The changes that are not handled yet.
     *
     * @param upTo the latest change of the configuration
     */
    public record Changes(List<AuditEntry> entries, LogPosition upTo) {}

    public SignInServerAlert(NotificationMessages messages, Receiver receiver) {
        this.messages = messages;
        this.receiver = receiver;
    }

    /** Reads what {@link #update} needs. Does not block. */
    public Changes changes(BrokerView view) {
        LogPosition since = handled;
        LogPosition latest = view.config().changed();
        return new Changes(
                latest.equals(since)
                        ? List.of()
                        : view.security().audit().stream()
                                .filter(entry -> entry.position().compareTo(since) > 0)
                                .filter(entry -> !relevant(entry).isEmpty())
                                .toList(),
                latest);
    }

    private static List<AuditChange> relevant(AuditEntry entry) {
        return entry.changes().stream()
                .filter(change -> change.object().equals("config") && KEYS.contains(change.field()))
                .toList();
    }

    /** Sends what is due. Changes from before the site had a target are not sent. */
    public void update(Changes changes, boolean hasTarget, boolean isLeading, Instant now) {
        for (AuditEntry entry : changes.entries()) {
            Instant obsolete = Instant.ofEpochMilli(entry.time().epochMillis())
                    .plus(isLeading ? GIVEN_UP_AFTER : KEPT_BY_SECONDARIES);
            if (hasTarget && now.isBefore(obsolete) && !(isLeading && send(entry, now))) {
                return;
            }
            handled = entry.position();
        }
        handled = changes.upTo();
    }

    private boolean send(AuditEntry entry, Instant now) {
        if (now.isBefore(pausedUntil)) {
            return false;
        }
        Message message = messages.ofSignInServers(entry, relevant(entry));
        Optional<String> problem = receiver.tell(message);
        if (problem.isPresent()) {
            LOG.warn("notification {} was not delivered: {}", message.id(), problem.get());
            pausedUntil = now.plus(ConditionAlerts.RETRY);
        }
        return problem.isEmpty();
    }
}
