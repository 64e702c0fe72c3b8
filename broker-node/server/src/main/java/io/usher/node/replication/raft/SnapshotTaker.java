package io.usher.node.replication.raft;

import io.usher.node.replication.client.Background;
import io.usher.node.replication.client.Replica;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a snapshot in the background when one is due: the state is copied under the lock, which is one pass over the
 * tables, and encoded and written while the broker continues.
 */
final class SnapshotTaker {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTaker.class);

    /** Pause after a failure, such as a full disk. */
    private static final long RETRY_NANOS = 10_000_000_000L;

    private final SnapshotSchedule rhythm;
    private final Replica replica;
    private final Snapshots snapshots;
    private final Publisher publisher;
    private final Background background;

    private final AtomicLong bytes = new AtomicLong();
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile boolean closed;
    private volatile long lastIndex = -1;
    private volatile long lastNanos = System.nanoTime();
    private volatile long notBeforeNanos = lastNanos;

    SnapshotTaker(
            SnapshotSchedule rhythm, Replica replica, Snapshots snapshots, Publisher publisher, Background background) {
        this.rhythm = rhythm;
        this.replica = replica;
        this.snapshots = snapshots;
        this.publisher = publisher;
        this.background = background;
    }

    /** Lets Ratis record a durable snapshot and purge its log. */
    @FunctionalInterface
    interface Publisher {
        void publish() throws IOException;
    }

    /** An entry of this size was applied. */
    void applied(int entryBytes) {
        bytes.addAndGet(entryBytes);
        if (isDue()) {
            background.requestTick().run();
        }
    }

    /** The state comes from the newest snapshot, which has this index. */
    void restored(long index) throws IOException {
        lastIndex = index;
        lastNanos = System.nanoTime();
        bytes.set(0);
        rhythm.restored(snapshots.newestBytes());
    }

    /** Called on request and once a second: takes a snapshot in the background if one is due. */
    void tick() {
        if (isDue() && busy.compareAndSet(false, true)) {
            background.executor().execute(this::take);
        }
    }

    /** Takes no more snapshots. One that is being written may still be finished. */
    void close() {
        closed = true;
    }

    private boolean isDue() {
        long now = System.nanoTime();
        return !closed
                && now - notBeforeNanos >= 0
                && rhythm.isDue(replica.appliedIndex() - lastIndex, bytes.get(), now - lastNanos);
    }

    private void take() {
        try {
            long begin = System.nanoTime();
            long bytesBefore = bytes.get();
            Replica.Capture capture = replica.capture();
            long copied = System.nanoTime();
            replica.beforeSnapshot();
            snapshots.write(capture);
            lastIndex = capture.position().index();
            lastNanos = begin;
            bytes.addAndGet(-bytesBefore);
            rhythm.taken(snapshots.newestBytes());
            publisher.publish();
            LOG.info(
                    "snapshot at {}: copied in {} ms, written in {} ms",
                    capture.position(),
                    (copied - begin) / 1_000_000,
                    (System.nanoTime() - copied) / 1_000_000);
        } catch (IOException | RuntimeException e) {
            if (closed) {
                LOG.info("the broker closed while it took a snapshot: {}", e.toString());
            } else {
                LOG.error("no snapshot could be taken; the log grows until one can", e);
                notBeforeNanos = System.nanoTime() + RETRY_NANOS;
            }
        } finally {
            busy.set(false);
        }
    }
}
