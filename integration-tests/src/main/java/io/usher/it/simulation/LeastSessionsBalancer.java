package io.usher.it.simulation;

import io.usher.core.model.health.LogonOutcome;
import java.util.Collections;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;

/** Counts sessions and logons in progress. It knows no health, but sends no user to the same broken host twice. */
final class LeastSessionsBalancer implements Balancer {

    private record Failure(int user, int host) {}

    private final Set<Failure> failures = new HashSet<>();
    private final Board board;
    private final SplittableRandom chance;

    LeastSessionsBalancer(int hosts, SplittableRandom chance) {
        this.board = new Board(Collections.nCopies(hosts, Outage.MACHINE));
        this.chance = chance;
    }

    @Override
    public OptionalInt place(Logon logon) {
        Choice choice = Choice.lowest((seats, host) ->
                failures.contains(new Failure(logon.user(), host)) ? Double.MAX_VALUE : seats.seated(host));
        OptionalInt host = choice.of(board, chance);
        host.ifPresent(board::seat);
        return host;
    }

    @Override
    public void ended(Logon logon, int host, LogonOutcome outcome, long nowMillis) {
        if (outcome != LogonOutcome.SUCCEEDED) {
            failures.add(new Failure(logon.user(), host));
            board.release(host);
        }
    }
}
