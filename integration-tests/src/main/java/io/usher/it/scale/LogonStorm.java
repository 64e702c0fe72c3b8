package io.usher.it.scale;

import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CompletionException;

/** Users who all ask at the same moment, for exactly the seats that the hosts have. */
final class LogonStorm {

    private static final int SEATS = 50;

    private LogonStorm() {}

    static void measure(ScaleRun run) throws InterruptedException {
        ScaleSite site = run.site();
        site.hosts().growTo(Math.max(1, run.size() / SEATS), site.cluster().endpoints());
        site.hosts().beginRoutine();
        run.print("%d hosts", site.hosts().count());
        run.print("round  logons  p50, ms  p99, ms  longest ping, ms  brokers, us each  seats of a host  fullest host");
        for (int round = 1; round <= run.rounds(); round++) {
            for (int seats : List.of(SEATS, SEATS / 10)) {
                storm(run, round, seats);
            }
        }
        site.liftLimitOfSeats();
    }

    private static void storm(ScaleRun run, int round, int seats) throws InterruptedException {
        ScaleSite site = run.site();
        int logons = seats * site.hosts().count();
        site.setSeatsPerHost(seats);
        site.hosts().pingWaits();
        long before = site.processorTime().toNanos();
        NewUsers.Batch storm = site.logons().atOnce(logons);
        long used = site.processorTime().toNanos() - before;
        double longestPing = site.hosts().pingWaits().getMaxValue() / 1e6;
        requireFull(site);
        site.hosts().admit(storm.users());
        int fullest = site.hosts().maxSessions();
        run.print(
                "%5d %7d %8.0f %8.0f %17.0f %17d %16d %13d",
                round, logons, storm.millis(50), storm.millis(99), longestPing, used / 1_000 / logons, seats, fullest);
        if (fullest > seats) {
            throw new IllegalStateException("expected at most " + seats + " users on a host, found " + fullest);
        }
        site.requireSessions(logons);
        site.logOffEverybody();
    }

    private static void requireFull(ScaleSite site) throws InterruptedException {
        try {
            site.logons().atOnce(1);
        } catch (CompletionException e) {
            if (Status.fromThrowable(e).getCode() == Status.Code.RESOURCE_EXHAUSTED) {
                return;
            }
            throw e;
        }
        throw new IllegalStateException("a user got a session although every seat was taken");
    }
}
