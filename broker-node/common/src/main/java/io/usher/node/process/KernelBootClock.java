package io.usher.node.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** The boot time of Linux from {@code /proc/uptime}, in steps of 10 ms. Thread-safe. */
public final class KernelBootClock implements BootClock {
    private static final String UPTIME = "/proc/uptime";
    private static final int MAX_BYTES = 64;

    /** Stays open, since agents read it for every message. Unlike a channel, it survives an interrupt. */
    private final RandomAccessFile uptime;

    /**
     * Creates the clock.
     *
     * @throws IOException if the machine has no {@code /proc/uptime} as Linux has it
     */
    public KernelBootClock() throws IOException {
        uptime = new RandomAccessFile(UPTIME, "r");
        read();
    }

    @Override
    public Duration sinceBoot() {
        try {
            return read();
        } catch (IOException e) {
            throw new UncheckedIOException("expected " + UPTIME + " to be readable as it was at the start", e);
        }
    }

    private synchronized Duration read() throws IOException {
        byte[] text = new byte[MAX_BYTES];
        uptime.seek(0);
        return parse(new String(text, 0, Math.max(0, uptime.read(text)), StandardCharsets.US_ASCII));
    }

    /** Reads two numbers of seconds such as {@code 836.07 1582.12}; the first is the time since boot. */
    static Duration parse(String uptime) throws IOException {
        int blank = uptime.indexOf(' ');
        try {
            return Duration.ofMillis(new BigDecimal(uptime.substring(0, Math.max(0, blank)))
                    .movePointRight(3)
                    .longValueExact());
        } catch (ArithmeticException | NumberFormatException e) {
            throw new IOException(
                    "expected seconds such as '836.07 1582.12' in " + UPTIME + ", found '" + uptime.strip() + "'", e);
        }
    }
}
