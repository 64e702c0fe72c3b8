package io.usher.node.api;

import com.google.protobuf.util.Timestamps;
import io.usher.core.command.Refusal.Detail;
import io.usher.node.api.call.ClockCheck;
import io.usher.node.api.error.ApiException;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Finds problems that show only when the brokers are compared. */
final class ClusterWarnings {

    private static final long MAX_CLOCK_SKEW_MILLIS = ClockCheck.TOLERANCE.toMillis();

    private ClusterWarnings() {}

    /**
     * Returns the problems that need an operator.
     *
     * @param disabled ids of the brokers that serve no clients
     */
    static List<Condition> of(List<BrokerStatus> brokers, List<String> disabled) {
        List<Condition> found = new ArrayList<>(clocks(brokers));
        disabled.forEach(broker -> found.add(ConditionType.BROKER_DISABLED.of(
                "brokers/" + broker,
                new Problem(
                        "broker " + broker + " is disabled and serves no clients",
                        "enable it with 'usher broker enable " + broker + "'"))));
        return found;
    }

    /** Compares with the median clock: of three brokers, the one that differs is wrong. */
    private static List<Condition> clocks(List<BrokerStatus> brokers) {
        List<BrokerStatus> reporting = brokers.stream()
                .filter(broker -> broker.getError().isEmpty() && broker.hasClockTime())
                .toList();
        if (reporting.isEmpty()) {
            return List.of();
        }
        List<Long> shown =
                reporting.stream().map(ClusterWarnings::clock).sorted().toList();
        long median = shown.get((shown.size() - 1) / 2);
        return reporting.stream()
                .filter(broker -> Math.abs(clock(broker) - median) > MAX_CLOCK_SKEW_MILLIS)
                .map(broker -> ConditionType.CLOCK.of(
                        "brokers/" + broker.getBroker(),
                        new Problem(
                                "the clock of broker " + broker.getBroker() + " is " + apart(clock(broker) - median)
                                        + " of the others",
                                "synchronize it with NTP: leases, schedules and certificates depend on it")))
                .toList();
    }

    private static long clock(BrokerStatus broker) {
        return Timestamps.toMillis(broker.getClockTime());
    }

    /** Refuses unless the brokers that answered did so, by their clocks, between two times of this broker's clock. */
    static void requireClocksBetween(List<BrokerStatus> others, long asked, long answered) {
        for (BrokerStatus other : others) {
            if (other.hasClockTime()
                    && (clock(other) < asked - MAX_CLOCK_SKEW_MILLIS
                            || clock(other) > answered + MAX_CLOCK_SKEW_MILLIS)) {
                throw ApiException.of(
                        ErrorReason.ERROR_REASON_CLOCKS_DIFFER,
                        new Detail("broker", other.getBroker()),
                        new Detail("difference", apart(clock(other) - answered)));
            }
        }
    }

    private static String apart(long millis) {
        return ClockCheck.apart(Duration.ofMillis(millis)) + " that";
    }
}
