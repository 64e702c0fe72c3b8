package io.usher.node.broker;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.node.api.server.Health;
import io.usher.node.api.server.ServiceGate;
import io.usher.node.primary.VoterReconciler;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LeaderPreference;
import io.usher.node.replication.raft.Replication;
import java.time.Duration;

/** The periodic tasks of a broker: monitors, log levels, and choice of the voters. */
final class BackgroundTasks {

    private static final Duration HEALTH_TICK = Duration.ofMillis(200);
    static final Duration LEAD_TICK = Duration.ofMillis(500);

    private BackgroundTasks() {}

    static void begin(
            BrokerThreads threads, Replication replication, ServiceGate gate, Health health, StallCheck stalls) {

        BrokerId self = replication.control().self();
        threads.repeat(StallCheck.TICK, stalls::tick);
        threads.repeat(HEALTH_TICK, gate::endStalledStreams);
        threads.repeat(HEALTH_TICK, () -> tell(health, replication, stalls));
        threads.repeat(HEALTH_TICK, () -> tell(gate, health, replication, self));

        VoterReconciler votes = new VoterReconciler(replication, replication.control(), System::nanoTime);
        threads.repeat(LEAD_TICK, votes::tick);
    }

    /** @param logging of this process, which may run the brokers of other sites, too */
    static void log(BrokerThreads threads, SiteId site, Replication replication, TemporaryLogLevels logging) {
        BrokerId self = replication.control().self();
        threads.repeat(
                LEAD_TICK,
                () -> replication
                        .read(
                                Freshness.STALE,
                                Deadline.after(HEALTH_TICK),
                                view -> LeaderPreference.settings(view, self).raisedLog())
                        .thenAccept(found -> logging.heed(site, found.value(), found.time())));
    }

    private static void tell(ServiceGate gate, Health health, Replication replication, BrokerId self) {
        replication
                .read(Freshness.STALE, Deadline.after(HEALTH_TICK), view -> LeaderPreference.settings(view, self))
                .thenAccept(found -> {
                    gate.tell(found.value());
                    health.letsClientsIn(found.value().enabled());
                });
    }

    private static void tell(Health health, Replication replication, StallCheck stalls) {
        health.canCommit(replication.primary().isPresent() && !stalls.isStalled() && !replication.isBelowFloor());
        replication
                .read(
                        Freshness.STALE,
                        Deadline.after(HEALTH_TICK),
                        view -> view.featureLevel().covers(FeatureLevel.FLOOR))
                .handle((found, failure) -> failure == null && found.value())
                .thenAccept(health::canRead);
    }
}
