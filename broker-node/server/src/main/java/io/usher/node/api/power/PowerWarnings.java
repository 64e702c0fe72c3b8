package io.usher.node.api.power;

import io.usher.core.model.host.Host;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerState;
import io.usher.core.state.BrokerView;
import io.usher.proto.v1.BrokerStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The problems of machines that need an operator.
 *
 * @param failures a sentence for each of the first failed machines
 * @param drivers names of the drivers that hosts use
 */
public record PowerWarnings(List<String> failures, List<String> drivers) {

    /** A hypervisor that is down fails all of its machines. */
    private static final int MAX_FAILURES = 3;

    public PowerWarnings {
        failures = List.copyOf(failures);
        drivers = List.copyOf(drivers);
    }

    /** Reads each host. */
    public static PowerWarnings of(BrokerView view) {
        List<Host> failed = view.hosts().stream()
                .filter(host -> host.powerState() == PowerState.FAILED || isOffAfterFailedStart(host))
                .toList();
        List<String> failures = new ArrayList<>();
        failed.stream()
                .limit(MAX_FAILURES)
                .forEach(host -> host.power().flatMap(HostPower::failure).ifPresent(failure -> {
                    String verb = failure.action().name().toLowerCase(Locale.ROOT);
                    failures.add("host " + host.id() + " failed to " + verb + ": " + failure.reason()
                            + "; try again with 'usher host " + verb + " " + host.id() + "'");
                }));
        if (failed.size() > MAX_FAILURES) {
            failures.add(failed.size() + " machines have failed in all; see 'usher host list -o wide'");
        }
        return new PowerWarnings(
                failures,
                view.hosts().stream()
                        .flatMap(host -> host.settings().machine().stream())
                        .map(machine -> machine.driver())
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** A machine whose agent never registered is stopped again, which does not repair it. */
    private static boolean isOffAfterFailedStart(Host host) {
        return host.power()
                .filter(power -> power.state() == PowerState.OFF
                        && power.cause() == PowerCause.IDLE
                        && power.hasFailed(PowerAction.START))
                .isPresent();
    }

    /** Returns one sentence for each problem, including brokers that could not call a driver as the primary. */
    public List<String> with(List<BrokerStatus> brokers) {
        Stream<String> missing = brokers.stream()
                .filter(broker -> broker.getError().isEmpty())
                .flatMap(broker -> drivers.stream()
                        .filter(driver -> !broker.getPowerDriversList().contains(driver))
                        .map(driver -> "broker " + broker.getBroker() + " lacks the power driver " + driver
                                + ", which hosts use; add it to power.drivers in its"
                                + " configuration file and restart it"));
        return Stream.concat(failures.stream(), missing).toList();
    }
}
