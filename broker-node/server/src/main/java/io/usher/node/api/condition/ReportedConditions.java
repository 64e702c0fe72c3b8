package io.usher.node.api.condition;

import io.usher.node.api.membership.ClusterSummary;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.node.wire.ConditionMessages;
import io.usher.proto.v1.BrokerStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The conditions in the statuses of the brokers. */
public record ReportedConditions(List<BrokerStatus> brokers) {
    private static final String GATEWAYS = "gateways/";

    /** Returns what brokers say about themselves. */
    public List<Condition> ofBrokers() {
        List<Condition> found = new ArrayList<>();
        for (BrokerStatus broker : brokers) {
            String name = "brokers/" + broker.getBroker();
            if (!broker.getError().isEmpty()) {
                found.add(ConditionType.BROKER_UNREACHABLE.of(name, new Problem(broker.getError(), "")));
            } else {
                reported(broker).filter(own -> own.subject().equals(name)).forEach(found::add);
            }
        }
        return found;
    }

    /** Returns what gateways have said to any broker. */
    public List<Condition> ofGateways() {
        return brokers.stream()
                .flatMap(ReportedConditions::reported)
                .filter(relayed -> relayed.subject().startsWith(GATEWAYS))
                .distinct()
                .sorted(Comparator.comparing(Condition::subject))
                .toList();
    }

    /** Warns of a site whose working voters are a bare majority, because others have failed. */
    public List<Condition> faultTolerance(ClusterSummary summary) {
        List<BrokerStatus> voters = brokers.stream().filter(summary::votes).toList();
        List<String> failed = voters.stream()
                .filter(voter -> !isWorking(voter))
                .map(BrokerStatus::getBroker)
                .toList();
        boolean isBare = !failed.isEmpty() && voters.size() - failed.size() == voters.size() / 2 + 1;
        return isBare && summary.hasQuorum()
                ? List.of(ConditionType.NO_FAULT_TOLERANCE.of(new Problem(
                        "the site cannot lose another broker", "repair or replace " + String.join(", ", failed))))
                : List.of();
    }

    private static boolean isWorking(BrokerStatus broker) {
        return !broker.getPrimary().isEmpty()
                && reported(broker)
                        .map(Condition::type)
                        .noneMatch(type -> type == ConditionType.BROKER_STALLED || type == ConditionType.DISK_HANGING);
    }

    private static Stream<Condition> reported(BrokerStatus broker) {
        return broker.getConditionsList().stream().map(ConditionMessages::fromProto);
    }
}
