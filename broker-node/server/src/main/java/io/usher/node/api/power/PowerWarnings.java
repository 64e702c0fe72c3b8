package io.usher.node.api.power;

import io.usher.core.model.host.Host;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerFailure;
import io.usher.core.model.power.PowerState;
import io.usher.core.state.BrokerView;
import io.usher.node.api.counts.CloneCounts;
import io.usher.node.api.error.Steps;
import io.usher.node.condition.Problem;
import io.usher.node.wire.EnumWords;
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
public record PowerWarnings(List<Problem> failures, List<String> drivers) {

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
                .filter(host -> !isFailedClone(host))
                .toList();
        List<Problem> failures = new ArrayList<>();
        failed.stream()
                .limit(MAX_FAILURES)
                .forEach(host -> host.power().flatMap(HostPower::failure).ifPresent(failure -> {
                    String verb = failure.action().name().toLowerCase(Locale.ROOT);
                    failures.add(new Problem(
                            "host " + host.id() + " failed to " + verb + ": " + failure.reason(),
                            remedy(view, host, failure)));
                }));
        if (failed.size() > MAX_FAILURES) {
            failures.add(new Problem(failed.size() + " machines have failed in all", "see 'usher host list -o wide'"));
        }
        view.pools().stream()
                .filter(pool -> pool.versions().isPresent())
                .forEach(pool -> failures.addAll(CloneCounts.of(pool, view).warnings(pool)));
        Stream<Machine> templates =
                view.pools().stream().flatMap(pool -> pool.settings().powerPolicy().template().stream());
        return new PowerWarnings(
                failures,
                Stream.concat(view.hosts().stream().flatMap(host -> host.machine().stream()), templates)
                        .map(Machine::driver)
                        .distinct()
                        .sorted()
                        .toList());
    }

    private static String remedy(BrokerView view, Host host, PowerFailure failure) {
        if (host.isFromTemplate() && failure.reason().equals(PowerFailure.GONE)) {
            return "unless you can restore it at the hypervisor, " + Steps.toErase(view, host);
        }
        String command = failure.action() == PowerAction.DELETE
                ? "reset"
                : EnumWords.ofConstant(failure.action().name());
        return "try again with 'usher host " + command + " " + host.id() + "'";
    }

    /** Its pool replaces it, and has a warning of its own if that keeps failing. */
    private static boolean isFailedClone(Host host) {
        return host.cloned().filter(clone -> clone.stage() != CloneStage.PROVEN).isPresent()
                && !host.power().orElseThrow().hasFailed(PowerAction.DELETE);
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
    public List<Problem> with(List<BrokerStatus> brokers) {
        Stream<Problem> missing = brokers.stream()
                .filter(broker -> broker.getError().isEmpty())
                .flatMap(broker -> drivers.stream()
                        .filter(driver -> !broker.getPowerDriversList().contains(driver))
                        .map(driver -> new Problem(
                                "broker " + broker.getBroker() + " lacks the power driver " + driver
                                        + ", which hosts use",
                                "add it to power.drivers in its configuration file and restart it")));
        return Stream.concat(failures.stream(), missing).toList();
    }
}
