package io.usher.it.faults;

import io.usher.it.bench.ProbeTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Repeats one fault on one site. */
final class Trials {

    /** Time in which calls are counted, before the fault and after it. */
    private static final Duration BEFORE = Duration.ofMillis(500);

    private static final Duration AFTER = Duration.ofMillis(500);
    /** Looking for the end of a fault keeps brokers and processors busy, so it begins after most pauses. */
    private static final Duration UNOBSERVED = Duration.ofMillis(500);

    private static final int PROBES_PER_SECOND = 400;
    private static final Duration STEADY = Duration.ofMillis(60);
    private static final Duration STEADY_LIMIT = Duration.ofMinutes(2);

    private final ProbeTarget site;
    private final int load;
    private final Consumer<String> progress;

    /** @param load assignments a second beside the probes */
    Trials(ProbeTarget site, int load, Consumer<String> progress) {
        this.load = load;
        this.site = site;
        this.progress = progress;
    }

    List<Trial> run(FaultKind kind, FaultInjection fault, int count) throws InterruptedException {
        try {
            List<Trial> trials = again(fault, kind, count);
            site.awaitAllCaughtUp();
            return trials;
        } finally {
            fault.close();
        }
    }

    private List<Trial> again(FaultInjection fault, FaultKind kind, int count) throws InterruptedException {
        List<Trial> trials = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            site.awaitAllCaughtUp();
            awaitSteady();
            Trial trial = once(fault);
            trials.add(trial);
            progress.accept(String.format(
                    Locale.ROOT,
                    "%s, %d of %d: %.0f ms, %d failed, %d asked again",
                    kind.title(),
                    number,
                    count,
                    trial.pauseMillis(),
                    trial.failed(),
                    trial.askedAgain()));
        }
        return trials;
    }

    /** A JVM is slow at first, and its start keeps the processors busy, neither of which belongs to the fault. */
    private void awaitSteady() throws InterruptedException {
        long end = System.nanoTime() + STEADY_LIMIT.toNanos();
        Trial last;
        do {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException(
                        "brokers without a fault must answer within " + STEADY + "; is the machine busy otherwise?");
            }
            last = once(new NoFault());
        } while (last.pause().compareTo(STEADY) > 0 || last.askedAgain() > 0);
    }

    private Trial once(FaultInjection fault) throws InterruptedException {
        fault.prepare();
        try (FixedRateLoad pulse = FixedRateLoad.start(site, PROBES_PER_SECOND + load)) {
            Thread.sleep(BEFORE.toMillis());
            long struck = System.nanoTime();
            fault.strike();
            Thread.sleep(UNOBSERVED.toMillis());
            fault.awaitEnd();
            Thread.sleep(AFTER.toMillis());
            return pulse.stop(struck);
        } finally {
            fault.undo();
        }
    }
}
