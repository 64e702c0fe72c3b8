package io.usher.node.offline;

import io.usher.core.PolicyReplay;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.SiteId;
import io.usher.core.state.StateImage;
import java.time.Instant;
import java.util.List;

/**
 * The description of a backup.
 *
 * @param revision of the state
 * @param time of the log at that revision
 * @param bytes length of the file
 * @param digest SHA-256 of the state, as brokers compare it
 * @param brokers API addresses of the members
 */
public record SiteBackup(
        String site,
        long revision,
        Instant time,
        int pools,
        int hosts,
        int resources,
        int sessions,
        long bytes,
        String digest,
        List<String> brokers) {

    public SiteBackup {
        brokers = List.copyOf(brokers);
    }

    static SiteBackup of(SiteId site, StateImage image, long bytes) {
        return new SiteBackup(
                site.value(),
                image.applied().index(),
                Instant.ofEpochMilli(image.now().epochMillis()),
                image.pools().size(),
                image.hosts().size(),
                image.resources().size(),
                image.sessions().size(),
                bytes,
                PolicyReplay.digestOf(image),
                image.brokers().stream()
                        .filter(broker ->
                                broker.isMember() && !broker.apiAddress().isEmpty())
                        .map(BrokerProfile::apiAddress)
                        .toList());
    }
}
