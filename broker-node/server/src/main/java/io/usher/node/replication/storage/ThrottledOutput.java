package io.usher.node.replication.storage;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Slows a large write by pauses, so that it takes at most a fifth of a processor from the calls that the broker serves
 * meanwhile. A write that fits into one step has no pause.
 */
final class ThrottledOutput extends FilterOutputStream {

    static final int STEP_BYTES = 256 << 10;
    /** Each pause is this many times as long as the work before it. */
    private static final int REST = 4;
    /** Limit of all pauses together: the log grows meanwhile, and a long write must not take several times as long. */
    private static final Duration MAX_TOTAL_PAUSE = Duration.ofSeconds(20);

    /** Waits for a time. */
    @FunctionalInterface
    interface Rest {
        void take(long nanos) throws InterruptedException;
    }

    private final LongSupplier clock;
    private final Rest rest;
    private int written;
    private long begun;
    private long left = MAX_TOTAL_PAUSE.toNanos();

    ThrottledOutput(OutputStream out) {
        this(out, System::nanoTime, TimeUnit.NANOSECONDS::sleep);
    }

    /** @param clock in nanoseconds */
    ThrottledOutput(OutputStream out, LongSupplier clock, Rest rest) {
        super(out);
        this.clock = clock;
        this.rest = rest;
        this.begun = clock.getAsLong();
    }

    @Override
    public void write(int value) throws IOException {
        out.write(value);
        wrote(1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
        wrote(length);
    }

    private void wrote(int bytes) throws IOException {
        written += bytes;
        if (written >= STEP_BYTES) {
            written = 0;
            long due = Math.min(REST * (clock.getAsLong() - begun), left);
            left -= due;
            rest(due);
            begun = clock.getAsLong();
        }
    }

    private void rest(long nanos) throws IOException {
        try {
            rest.take(nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted between two steps of a file");
        }
    }
}
