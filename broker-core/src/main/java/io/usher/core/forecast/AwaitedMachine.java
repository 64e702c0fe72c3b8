package io.usher.core.forecast;

import io.usher.core.decide.assignment.Demand;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.power.Rollout;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SeatUse;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells a waiting user about the machine that they wait for. */
public final class AwaitedMachine {

    private AwaitedMachine() {}

    /**
     * The host that is starting for the user, or is about to. Without one, a host that would serve the user: one that
     * is being stopped or reset, or else one that has failed. Empty where the user waits for another reason.
     *
     * <p>Reads only the hosts of the user's pools, so that each waiting client may ask often.
     */
    public static Optional<Host> of(BrokerView view, QueueEntry place) {
        return Demand.of(view, place).flatMap(demand -> {
            Stream<Host> hosts = demand.ownHost().isPresent()
                    ? demand.ownHost().flatMap(view::host).stream()
                    : demand.pools().stream()
                            .flatMap(pool -> view.hostsOf(pool).stream())
                            .filter(host -> isForAnyUser(view, host));
            return hosts.filter(host -> host.power().isPresent() && !host.isReady() && demand.fits(host))
                    .filter(host -> host.settings().logonControl() == LogonControl.ENABLED)
                    .filter(host -> !host.isAbsent() || createsMachines(view, host))
                    .min(Comparator.comparingInt(AwaitedMachine::distance));
        });
    }

    private static boolean createsMachines(BrokerView view, Host host) {
        Rollout rollout = view.pool(host.pool()).orElseThrow().rollout();
        return !rollout.restored() && rollout.inUse().limit(1).anyMatch(version -> !version.isFailing());
    }

    private static boolean isForAnyUser(BrokerView view, Host host) {
        if (host.power().isEmpty() || SeatUse.of(view, host).free() == 0) {
            return false;
        }
        return switch (host.powerState()) {
            case STARTING, CREATING, RESETTING, FAILED -> true;
            case ON, OFF, STOPPING, ABSENT, DELETING ->
                view.pool(host.pool()).orElseThrow().settings().powerPolicy().isAutomatic();
        };
    }

    private static int distance(Host host) {
        return switch (host.powerState()) {
            case STARTING, CREATING -> 0;
            case OFF, ABSENT -> 1;
            case STOPPING, RESETTING, DELETING -> 2;
            case FAILED -> 3;
            case ON -> 4;
        };
    }
}
