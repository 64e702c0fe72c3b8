package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.SetLogTime;
import io.usher.core.event.SessionChange;
import io.usher.core.model.host.Host;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.PowerState;
import java.util.stream.Stream;

/** A stop or a reset is ordered and permitted only for a host without sessions, which then gets no ticket. */
final class OnlyEmptyHostsAreStopped implements Invariant {

    @Override
    public void check(Transition t) {
        for (Host host : t.after().hosts()) {
            host.power().ifPresent(power -> check(t, host, power));
        }
        Stream.concat(t.sessions(SessionChange.GRANTED).stream(), t.sessions(SessionChange.REGRANTED).stream())
                .flatMap(session -> Transition.host(t.before(), session.host()).orElseThrow().power().stream())
                .forEach(power -> assertThat(power.mayGoOff()
                                || power.mayBeStopped(t.outcome().time()))
                        .isFalse());
    }

    private static void check(Transition t, Host host, HostPower power) {
        HostPower before =
                Transition.host(t.before(), host.id()).flatMap(Host::power).orElse(HostPower.INITIAL);
        boolean isOrdered = power.isGoingDown() && before.state() != power.state();
        boolean isPermitted = power.permit().isPresent()
                && !power.permit().equals(before.permit())
                && !(t.step().command() instanceof SetLogTime);
        if (isOrdered || isPermitted) {
            assertThat(Recount.taken(t.after(), host.id()))
                    .as("sessions on %s", host.id())
                    .isZero();
        }
        if (power.state() == PowerState.ON) {
            assertThat(power.stopRequested() || power.mayBeStopped(t.outcome().time()))
                    .isFalse();
        }
    }
}
