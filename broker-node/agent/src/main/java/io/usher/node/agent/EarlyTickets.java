package io.usher.node.agent;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Holds users who arrive before their ticket can be checked. A broker issues tickets from its start on, and its key may
 * reach this host later than the user does; a host gets users from its registration on, and its lease begins slightly
 * later. Used by the loop alone.
 */
final class EarlyTickets {
    /** A low limit, since any client can invent a key. */
    private static final int MAXIMUM = 256;

    private final Map<Long, Attempt> waiting = new LinkedHashMap<>();
    private long latest;
    private final BiConsumer<Runnable, Duration> later;
    private final Duration limit;

    /**
     * Creates an empty queue.
     *
     * @param later runs a task on the loop after a while
     * @param limit how long a user waits for the missing key or lease
     */
    EarlyTickets(BiConsumer<Runnable, Duration> later, Duration limit) {
        this.later = later;
        this.limit = limit;
    }

    /** Holds a user until {@link #tryAgain}, and refuses the user if that takes too long or too many wait. */
    void hold(Attempt attempt, Entry refusal) {
        if (waiting.size() >= MAXIMUM) {
            attempt.entry().complete(refusal);
            return;
        }
        long number = ++latest;
        waiting.put(number, attempt);
        later.accept(
                () -> {
                    if (waiting.remove(number) != null) {
                        attempt.entry().complete(refusal);
                    }
                },
                limit);
    }

    /** Decides again about all held users, who may be held again. */
    void tryAgain(Consumer<Attempt> admit) {
        List<Attempt> all = List.copyOf(waiting.values());
        waiting.clear();
        all.forEach(admit);
    }
}
