package io.usher.node.api.membership;

import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.BrokerStatus.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Summarizes the statuses of all brokers. */
public final class ClusterSummary {

    private final List<BrokerStatus> brokers;
    private final Set<String> standbys;

    /**
     * @param standbys ids of the brokers without a vote, so that one which does not answer is not missing in a quorum
     */
    public ClusterSummary(List<BrokerStatus> brokers, Set<String> standbys) {
        this.brokers = List.copyOf(brokers);
        this.standbys = Set.copyOf(standbys);
    }

    /** Returns the brokers in order of id, each with its lag. */
    public List<BrokerStatus> brokers() {
        long highest =
                brokers.stream().mapToLong(BrokerStatus::getCommitIndex).max().orElse(0);
        return brokers.stream()
                .sorted(Comparator.comparing(BrokerStatus::getBroker))
                .map(broker -> withLag(broker, highest))
                .toList();
    }

    /** Whether a majority of the voting brokers follows one primary, which confirms that it leads, in one term. */
    public boolean hasQuorum() {
        long voters = brokers.stream().filter(this::votes).count();
        return brokers.stream()
                .filter(broker -> broker.getRole() == Role.ROLE_PRIMARY)
                .anyMatch(primary -> 2 * followers(primary) > voters);
    }

    /** The primary counts as one of them. */
    private long followers(BrokerStatus primary) {
        return brokers.stream()
                .filter(this::votes)
                .filter(broker -> broker.getPrimary().equals(primary.getBroker()))
                .filter(broker -> broker.getTerm() == primary.getTerm())
                .count();
    }

    public boolean votes(BrokerStatus broker) {
        return broker.getRole() != Role.ROLE_STANDBY && !standbys.contains(broker.getBroker());
    }

    private static BrokerStatus withLag(BrokerStatus broker, long highest) {
        return broker.getError().isEmpty()
                ? broker.toBuilder()
                        .setLag(Math.max(0, highest - broker.getAppliedIndex()))
                        .build()
                : broker;
    }
}
