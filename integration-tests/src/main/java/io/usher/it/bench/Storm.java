package io.usher.it.bench;

import java.time.Duration;
import java.util.List;

/**
 * The result of a fixed number of writes, sent as fast as they are answered.
 *
 * @param first elapsed time until the first {@link #FIRST} were answered
 * @param all elapsed time until all were answered
 * @param cpu CPU time of the servers for all
 */
record Storm(Duration first, Duration all, Duration cpu) {

    static final int FIRST = 1_000;
    static final int IN_FLIGHT = 64;

    private static final Duration LIMIT = Duration.ofMinutes(5);

    /**
     * Sends the writes to the primary, and to the next server when that fails.
     *
     * @param before runs immediately before the first write
     */
    static Storm on(ReplicatedServers servers, int writes, Runnable before) throws InterruptedException {
        servers.putOffWork(LIMIT);
        try (Prober prober = new Prober(servers, LIMIT, Prober.First.PREFERRED)) {
            prober.prefer(servers.primary());
            before.run();
            List<Long> pids = servers.pids();
            Duration cpu = ProcessorTime.of(pids);
            long begin = System.nanoTime();
            prober.keepOpen(IN_FLIGHT, writes);
            prober.awaitAll();
            if (prober.lost() > 0) {
                throw new IllegalStateException(prober.lost() + " writes were not answered within " + LIMIT);
            }
            List<Long> answers = prober.answers();
            return new Storm(
                    Duration.ofNanos(answers.get(FIRST - 1) - begin),
                    Duration.ofNanos(answers.get(answers.size() - 1) - begin),
                    ProcessorTime.of(pids).minus(cpu));
        }
    }
}
