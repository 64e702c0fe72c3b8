package io.usher.it.faults;

import io.usher.it.bench.ProbeTarget;
import io.usher.it.bench.Prober;
import io.usher.node.process.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Sends assignments at a fixed rate until it is stopped, whatever happens to the site. */
final class FixedRateLoad implements AutoCloseable {

    private static final Duration PROBE_LIMIT = Duration.ofSeconds(15);

    private final long intervalNanos;
    private final Prober prober;
    private final Thread thread = DaemonThreads.named("pulse").newThread(this::beat);
    private volatile boolean stopped;

    private FixedRateLoad(ProbeTarget site, int perSecond) {
        intervalNanos = Duration.ofSeconds(1).dividedBy(perSecond).toNanos();
        prober = new Prober(site, PROBE_LIMIT, Prober.First.IN_TURN);
    }

    static FixedRateLoad start(ProbeTarget site, int perSecond) {
        FixedRateLoad pulse = new FixedRateLoad(site, perSecond);
        pulse.thread.start();
        return pulse;
    }

    private void beat() {
        for (long due = System.nanoTime(); !stopped; due += intervalNanos) {
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            prober.probe();
        }
    }

    /** Sends no more, and waits until everything is answered or has failed. */
    Trial stop(long struck) throws InterruptedException {
        stopped = true;
        thread.join();
        prober.awaitAll();
        return new Trial(longestSilence(prober.answers(), struck), prober.lost(), prober.askedAgain());
    }

    /** Returns the longest time without an answer that ended after the fault. */
    static Duration longestSilence(List<Long> answers, long struck) {
        long longest = 0;
        for (int i = 1; i < answers.size(); i++) {
            if (answers.get(i) - struck > 0) {
                longest = Math.max(longest, answers.get(i) - answers.get(i - 1));
            }
        }
        return Duration.ofNanos(longest);
    }

    @Override
    public void close() {
        stopped = true;
        prober.close();
    }
}
