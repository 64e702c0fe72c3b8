package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer.Redeemed;
import io.usher.core.command.ExpireLeases;
import io.usher.core.command.RedeemTicket;
import io.usher.core.command.ReportInventory;
import io.usher.core.event.SessionChange;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonFailures;
import io.usher.core.model.session.EndReason;
import java.time.Duration;
import java.util.Optional;

/**
 * Failed logons of a host are the leases that ended with nobody arrived, since the last arrival, the last start of its
 * agent, or five minutes without one; none of them from level 3 on. Three more when the host says itself that it could
 * not admit a user, unless it reports its health.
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
            int failed = failed(t, after) + (hasTurnedAway(t, after) ? 3 : 0);
            if (failed > 0) {
                assertThat(found)
                        .isEqualTo(new LogonFailures(
                                (stale ? 0 : old.failedLogons()) + failed,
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

    private static int failed(Transition t, Host host) {
        if (t.before().site().filter(site -> site.featureLevel().value() >= 3).isPresent()) {
            return 0;
        }
        return (int) t.sessions(SessionChange.ENDED).stream()
                .filter(session -> session.host().equals(host.id()))
                .filter(session -> session.status().endReason().equals(Optional.of(EndReason.LEASE_EXPIRED)))
                .filter(session -> !session.grant().prelaunched())
                // An agent that started later took none of the tickets from before.
                .filter(session -> !Recount.decidesAnew(t.before())
                        || session.grant().incarnation().equals(host.incarnation()))
                .filter(session -> !Transition.session(t.before(), session.id())
                        .orElseThrow()
                        .isLoggingOff())
                .count();
    }
}
