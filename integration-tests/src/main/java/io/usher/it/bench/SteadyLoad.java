package io.usher.it.bench;

import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Runs a site at full load for a long time. A busy primary must not be replaced as failed: every change of the primary
 * raises the term, and this test gives no reason for one.
 */
final class SteadyLoad {

    private static final Duration STRETCH = Duration.ofMinutes(1);

    private final UsherSite site;
    private final Consumer<String> progress;

    SteadyLoad(UsherSite site, Consumer<String> progress) {
        this.site = site;
        this.progress = progress;
    }

    /**
     * The result.
     *
     * @param answered assignments
     * @param failed assignments that failed
     * @param elections changes of the primary
     */
    record Result(Duration time, long answered, long failed, long elections) {

        boolean isWithoutFault() {
            return failed == 0 && elections == 0;
        }

        String text() {
            return String.format(Locale.ROOT, """
                    elections in %d min at full load: %d
                    assignments: %,d, not carried out: %,d
                    """, time.toMinutes(), elections, answered, failed);
        }
    }

    /** Runs minute by minute until the time is over. */
    Result run(Duration time) throws InterruptedException {
        long termBefore = site.term();
        long answered = 0;
        long failed = 0;
        try (var target = site.assignments(BenchPlan.DEFAULT_IN_FLIGHT)) {
            for (Duration gone = Duration.ZERO; gone.compareTo(time) < 0; gone = gone.plus(STRETCH)) {
                Measured minute =
                        ClosedLoop.run(target, BenchPlan.DEFAULT_IN_FLIGHT, new Meter(Duration.ZERO, STRETCH));
                answered += minute.answered();
                failed += minute.failed();
                progress.accept(String.format(
                        Locale.ROOT,
                        "minute %d of %d: %,.0f/s, p99 %.0f ms, longest %.0f ms, elections so far: %d%s",
                        gone.plus(STRETCH).toMinutes(),
                        time.toMinutes(),
                        minute.rate(),
                        minute.millis(99),
                        minute.millis(100),
                        site.term() - termBefore,
                        minute.failed() == 0 ? "" : ", " + minute.failed() + " FAILED: " + minute.firstFailure()));
            }
        }
        return new Result(time, answered, failed, site.term() - termBefore);
    }
}
