package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer.Redeemed;
import io.usher.core.command.ExpireLeases;
import io.usher.core.command.RedeemTicket;
import io.usher.core.command.ReportInventory;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonFailures;
import java.time.Duration;
import java.util.Optional;

/**
 * A host that reports no health gets three failed logons when it says that it could not admit a user. They count until
 * the next arrival, the next start of its agent, or five minutes without one.
 */
final class FailedLogonsAreCounted implements Invariant {

    @Override
    public void check(Transition t) {
        for (Host after : t.after().hosts()) {
            Optional<Host> before = Transition.host(t.before(), after.id());
            LogonFailures found = after.status().failures();
            boolean newLife = before.isEmpty() || !before.get().incarnation().equals(after.incarnation());
            if (newLife || hasArrival(t, after)) {
                assertThat(found.failedLogons()).isZero();
                continue;
            }
            LogonFailures old = before.get().status().failures();
            boolean stale = !old.latestFailure()
                    .plus(Duration.ofMinutes(5))
                    .isAfter(t.outcome().time());
            if (hasTurnedAway(t, after)) {
                assertThat(found)
                        .isEqualTo(new LogonFailures(
                                (stale ? 0 : old.failedLogons()) + 3,
                                t.outcome().time()));
            } else if (!found.equals(old)) {
                assertThat(found).isEqualTo(LogonFailures.NONE);
                assertThat(stale && t.step().command() instanceof ExpireLeases).isTrue();
            }
        }
    }

    private static boolean hasArrival(Transition t, Host host) {
        return !t.isRepeated()
                && t.outcome().reply() instanceof Redeemed
                && t.step().command() instanceof RedeemTicket command
                && command.host().equals(host.id());
    }

    private static boolean hasTurnedAway(Transition t, Host host) {
        return t.step().command() instanceof ReportInventory inventory
                && inventory.health().isEmpty()
                && t.before().sessions().stream()
                        .filter(session -> session.host().equals(host.id()))
                        .anyMatch(session -> Unserved.isReported(t, session));
    }
}
