package io.usher.node.process;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the code of a logon before the first user needs it, so that the JVM has loaded and compiled it. A round starts
 * only while the process is otherwise idle, because Linux ignores the priorities of Java threads.
 */
public final class WarmUp {

    /** The launcher sets this system property to true. */
    private static final String ENABLED = "usher.warm-up";

    private static final Duration PAUSE = Duration.ofMillis(200);

    /** A process that uses less CPU time during a pause is idle. */
    private static final Duration IDLE = PAUSE.dividedBy(10);

    /** A process that is busy for so long has warmed itself up. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

    private final Pause pause;

    /** Real code on throwaway state. It must leave no log entry, audit entry or metric. */
    public interface Exercise extends AutoCloseable {

        /** Returns how often {@link #round} has to run. */
        int rounds();

        /** Works for a fraction of a second. */
        void round() throws Exception;

        @Override
        void close();
    }

    /** Waits for a moment, and returns the CPU time that the process used meanwhile. */
    interface Pause {
        Duration take() throws InterruptedException;
    }

    WarmUp(Pause pause) {
        this.pause = pause;
    }

    /** Creates and runs an exercise on a thread of its own, if warm-ups are enabled. */
    public static void start(Callable<Exercise> exercise) {
        if (Boolean.getBoolean(ENABLED)) {
            DaemonThreads.start("warm-up", () -> runAndLog(exercise));
        }
    }

    private static void runAndLog(Callable<Exercise> exercise) {
        try {
            boolean isComplete = new WarmUp(WarmUp::sleep).run(exercise);
            LOG.info(isComplete ? "warm-up finished" : "warm-up stopped, because the process is busy");
        } catch (Exception e) {
            LOG.warn("warm-up failed; the first logons will be slower", e);
        }
    }

    private static Duration sleep() throws InterruptedException {
        OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long before = system.getProcessCpuTime();
        Thread.sleep(PAUSE.toMillis());
        return Duration.ofNanos(system.getProcessCpuTime() - before);
    }

    /** Returns whether all rounds have run. */
    boolean run(Callable<Exercise> create) throws Exception {
        if (!awaitIdle()) {
            return false;
        }
        try (Exercise exercise = create.call()) {
            for (int round = 0; round < exercise.rounds(); round++) {
                if (!awaitIdle()) {
                    return false;
                }
                exercise.round();
                if (round == 0) {
                    // The build lists the classes that are loaded by now.
                    LOG.info("warm-up started");
                }
            }
            return true;
        }
    }

    private boolean awaitIdle() throws InterruptedException {
        for (long left = LIMIT.dividedBy(PAUSE); left > 0; left--) {
            if (pause.take().compareTo(IDLE) < 0) {
                return true;
            }
        }
        return false;
    }
}
