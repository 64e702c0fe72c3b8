package io.usher.node.replication.client;

import io.usher.core.Outcome;
import io.usher.node.replication.AttemptFailure;
import io.usher.node.replication.BatchSettings;
import io.usher.node.replication.Committed;
import io.usher.node.replication.codec.LogEntryCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Combines commands into log entries on the primary. Commands that arrive while the entries in flight wait for their
 * commit form the next entry. Only under load does an entry linger for more: each costs every broker as much as some
 * ten commands in it. Thread-safe.
 */
public final class Batcher implements EntryResults {

    /** An entry of so many commands is a sign of load. */
    static final int LINGER_FROM = 16;

    private static final Duration LINGER = Duration.ofMillis(4);

    private final Consensus consensus;
    private final BatchSettings settings;
    private final Executor replies;
    private final Executor afterLinger;
    private final AttemptQueue queue;
    private final Map<Long, List<Attempt>> inFlight = new ConcurrentHashMap<>();
    private int slotsTaken;
    private long lastKey;
    /** The key of the entry after which the next one lingers. */
    private long lingersAfter;
    /** How many commands the next entry waits for; 0 when it does not linger. */
    private int awaited;

    /** @param replies runs the continuations of callers, so that the thread that applies can continue */
    public Batcher(Consensus consensus, BatchSettings settings, Executor replies) {
        this(
                consensus,
                settings,
                replies,
                CompletableFuture.delayedExecutor(LINGER.toNanos(), TimeUnit.NANOSECONDS, replies));
    }

    /** @param afterLinger runs a task when the longest time to linger is over */
    Batcher(Consensus consensus, BatchSettings settings, Executor replies, Executor afterLinger) {
        this.afterLinger = afterLinger;
        this.consensus = consensus;
        this.settings = settings;
        this.replies = replies;
        this.queue = new AttemptQueue(settings, replies);
    }

    void offer(Attempt attempt) {
        offer(List.of(attempt));
    }

    /** Accepts several attempts before the next entry is built from them. */
    void offer(List<Attempt> attempts) {
        OptionalLong term = consensus.leadingTerm();
        for (Attempt attempt : attempts) {
            if (term.isEmpty()
                    || (attempt.onlyIn().isPresent() && !attempt.onlyIn().equals(term))) {
                attempt.fail(AttemptFailure.NOT_PRIMARY);
            } else if (!queue.offer(attempt)) {
                attempt.fail(AttemptFailure.OVERLOADED);
            }
        }
        appendNext();
    }

    private void appendNext() {
        while (takeSlot()) {
            List<Attempt> batch = queue.takeBatch();
            if (batch.isEmpty()) {
                freeSlot();
                // An attempt that was queued between the check and the release of the slot found no slot: check once
                // more.
                if (queue.isEmpty()) {
                    return;
                }
            } else {
                append(batch);
            }
        }
    }

    private void append(List<Attempt> batch) {
        long key = nextKey();
        inFlight.put(key, batch);
        byte[] entry = LogEntryCodec.join(batch.stream().map(Attempt::envelope).toList());
        consensus.append(key, entry, onlyIn(batch), mayHaveEntered -> {
            List<Attempt> failed = inFlight.remove(key);
            if (failed != null) {
                freeSlot();
                replies.execute(() -> fail(failed, mayHaveEntered));
            }
        });
    }

    /**
     * A command that is tied to a term ties its whole entry to that term. When the term is over, the entry fails, and
     * its other commands are tried again.
     */
    private static OptionalLong onlyIn(List<Attempt> batch) {
        return batch.stream()
                .map(Attempt::onlyIn)
                .filter(OptionalLong::isPresent)
                .findFirst()
                .orElse(OptionalLong.empty());
    }

    private void fail(List<Attempt> batch, boolean mayHaveEntered) {
        AttemptFailure failure = mayHaveEntered ? AttemptFailure.OUTCOME_UNKNOWN : AttemptFailure.NOT_PRIMARY;
        batch.forEach(attempt -> attempt.fail(failure));
        if (!consensus.leading()) {
            queue.drain().forEach(attempt -> attempt.fail(AttemptFailure.NOT_PRIMARY));
        }
        appendNext();
    }

    @Override
    public void applied(long key, List<Outcome> outcomes) {
        List<Attempt> batch = inFlight.remove(key);
        if (batch == null) {
            // The entry was given up before; its callers retry and get the same answers.
            return;
        }
        if (batch.size() >= LINGER_FROM) {
            linger(key, batch.size());
        }
        freeSlot();
        replies.execute(() -> {
            appendNext();
            answer(batch, outcomes);
        });
    }

    /** Callers with a bound on their open calls ask again as soon as they are answered. */
    private void linger(long key, int answered) {
        synchronized (this) {
            lingersAfter = key;
            awaited = Math.min(queue.size() + answered, settings.maxCommands());
        }
        afterLinger.execute(() -> {
            synchronized (this) {
                awaited = lingersAfter == key ? 0 : awaited;
            }
            appendNext();
        });
    }

    private static void answer(List<Attempt> batch, List<Outcome> outcomes) {
        if (batch.size() != outcomes.size()) {
            throw new IllegalStateException(
                    "an entry of " + batch.size() + " commands gave " + outcomes.size() + " outcomes");
        }
        for (int i = 0; i < batch.size(); i++) {
            Outcome outcome = outcomes.get(i);
            batch.get(i).succeed(new Committed(outcome.position(), outcome.time(), outcome.reply()));
        }
    }

    private synchronized boolean takeSlot() {
        if (slotsTaken >= settings.entriesInFlight() || queue.size() < awaited) {
            return false;
        }
        awaited = 0;
        slotsTaken++;
        return true;
    }

    private synchronized void freeSlot() {
        slotsTaken--;
    }

    private synchronized long nextKey() {
        return ++lastKey;
    }
}
