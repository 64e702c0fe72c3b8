package io.usher.it.campaign;

import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.traffic.Watcher;
import io.usher.it.traffic.Workload;
import io.usher.proto.v1.BrokerStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Brokers under load, and what a campaign expects of them. Every wait throws {@link IllegalStateException} when it
 * takes too long, or when a broker has stopped without cause. One thread at a time.
 */
final class LoadedSite {
    /** Only tells a site that is stuck from one on a busy machine; {@code scripts/faults} measures the outages. */
    static final Duration LIMIT = Duration.ofMinutes(3);

    private static final int LOGONS = 3;

    private final TestCluster cluster;
    private final Workload people;
    private final Set<ServerProcess> mayBeDown = new HashSet<>();

    LoadedSite(TestCluster cluster, Workload people) {
        this.cluster = cluster;
        this.people = people;
    }

    TestCluster cluster() {
        return cluster;
    }

    /** Returns all brokers but this one. */
    List<ServerProcess> others(ServerProcess broker) {
        return cluster.brokers().stream().filter(other -> !other.equals(broker)).toList();
    }

    /** Lets a broker stop by itself, until it is started again. */
    void allowToStop(ServerProcess broker) {
        mayBeDown.add(broker);
    }

    void kill(ServerProcess broker) {
        requireRunning();
        mayBeDown.add(broker);
        broker.end();
    }

    void cutPower(ServerProcess broker) {
        allowToStop(broker);
        cluster.disk(broker).failWrites();
        kill(broker);
        cluster.disk(broker).powerCycle();
    }

    void start(ServerProcess broker) {
        broker.start();
        mayBeDown.remove(broker);
    }

    /** Waits until hosts have admitted some more users. */
    void awaitWork() {
        int before = people.admitted();
        await("logons", () -> people.admitted() >= before + LOGONS);
    }

    /** Waits until all brokers have caught up and follow one primary, and users log on. */
    void awaitRecovery() {
        awaitWork();
        awaitAgreement(cluster.brokers());
    }

    /** Waits until these brokers follow one primary, and have applied all that any of them had applied. */
    void awaitAgreement(List<ServerProcess> brokers) {
        long reached = reached();
        await(brokers + " to follow one primary and pass revision " + reached, () -> {
            Map<String, BrokerStatus> statuses = cluster.statuses();
            statuses.keySet().retainAll(brokers.stream().map(ServerProcess::id).toList());
            return statuses.size() == brokers.size() && agree(statuses.values(), reached);
        });
    }

    /** Returns the highest index that a broker has applied. */
    long reached() {
        return cluster.statuses().values().stream()
                .mapToLong(BrokerStatus::getAppliedIndex)
                .max()
                .orElse(0);
    }

    /** Waits until a watch delivers, or its stream ends. */
    void awaitSignOfLife(Watcher watcher) {
        long seen = watcher.seen();
        int streams = watcher.streams();
        await("an event or the end of a watch", () -> watcher.seen() > seen || watcher.streams() > streams);
    }

    private static boolean agree(Collection<BrokerStatus> statuses, long reached) {
        return statuses.stream().anyMatch(status -> status.getRole() == BrokerStatus.Role.ROLE_PRIMARY)
                && statuses.stream().map(BrokerStatus::getTerm).distinct().count() == 1
                && statuses.stream().allMatch(status -> status.getAppliedIndex() > reached);
    }

    void await(String what, BooleanSupplier condition) {
        Waiting.until(what, LIMIT, () -> {
            requireRunning();
            return condition.getAsBoolean();
        });
    }

    private void requireRunning() {
        for (ServerProcess broker : cluster.brokers()) {
            if (broker.pid().isEmpty() && !mayBeDown.contains(broker)) {
                throw new IllegalStateException(
                        broker + " ended with status " + broker.awaitEnd(LIMIT) + "; see " + broker.log());
            }
        }
    }

    /** Lets time pass under load. */
    static void hold(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
