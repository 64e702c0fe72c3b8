package io.usher.it.simulation;

import io.usher.core.model.health.LogonOutcome;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;

/** Plays an outage in virtual time. The seed alone determines which hosts break and when users arrive. */
final class OutageSimulation {

    /** As many as the portal and the gateway make for one click. */
    private static final int ATTEMPTS = 3;

    private static final long LOGON_MILLIS = 5_000;
    private static final long CHECK_MILLIS = 4_000;
    private static final long TICK_MILLIS = 1_000;

    /** The ways of balancing that are compared. */
    enum Strategy {
        USHER,
        LEAST_SESSIONS,
        LEAST_SESSIONS_WITH_RETRIES
    }

    /**
     * What the users went through.
     *
     * @param failed users who got no desktop
     * @param delayed users who got one, but not at the first attempt
     */
    record Result(int failed, int delayed) {}

    private record Event(long atMillis, int sequence, LongConsumer action) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atMillis).thenComparingInt(Event::sequence));
    private final Outage outage;
    private final SplittableRandom chance;
    private final List<Integer> broken;
    private final Balancer balancer;
    private final int attempts;
    private int sequence;
    private int failed;
    private int delayed;

    private OutageSimulation(Outage outage, Strategy strategy, long seed) {
        this.outage = outage;
        chance = new SplittableRandom(seed);
        broken = chance.split()
                .ints(0, outage.hosts())
                .distinct()
                .limit(outage.broken())
                .boxed()
                .toList();
        SplittableRandom ties = chance.split();
        balancer = strategy == Strategy.USHER
                ? new CoreBalancer(outage.hosts())
                : new LeastSessionsBalancer(outage.hosts(), ties);
        attempts = strategy == Strategy.LEAST_SESSIONS ? 1 : ATTEMPTS;
    }

    static Result run(Outage outage, Strategy strategy, long seed) {
        return new OutageSimulation(outage, strategy, seed).run();
    }

    private Result run() {
        schedule(0, this::tick);
        if (outage.fault() == Outage.Fault.XRDP_STOPPED) {
            broken.forEach(host -> schedule(CHECK_MILLIS, now -> balancer.checkFailed(host, now)));
        }
        for (int number = 0; number < outage.users(); number++) {
            int user = number;
            schedule(chance.nextLong(outage.seconds() * 1_000L), now -> attempt(user, 1, now));
        }
        while (!events.isEmpty()) {
            Event next = events.remove();
            next.action().accept(next.atMillis());
        }
        return new Result(failed, delayed);
    }

    private void tick(long now) {
        balancer.tick(now);
        if (!events.isEmpty()) {
            schedule(now + TICK_MILLIS, this::tick);
        }
    }

    private void attempt(int user, int attempt, long now) {
        Logon logon = new Logon(user, now, now + LOGON_MILLIS, Fleet.SUPPOSED_START_MILLIS, Demand.EQUAL.cores(chance));
        OptionalInt host = attempt <= attempts ? balancer.place(logon) : OptionalInt.empty();
        if (host.isEmpty()) {
            failed++;
        } else if (broken.contains(host.getAsInt())) {
            schedule(now + outage.fault().millisToFail, then -> {
                balancer.ended(logon, host.getAsInt(), outage.fault().outcome, then);
                attempt(user, attempt + 1, then);
            });
        } else {
            delayed += attempt > 1 ? 1 : 0;
            schedule(
                    logon.arrivesAtMillis(),
                    then -> balancer.ended(logon, host.getAsInt(), LogonOutcome.SUCCEEDED, then));
        }
    }

    private void schedule(long atMillis, LongConsumer action) {
        events.add(new Event(atMillis, sequence++, action));
    }
}
