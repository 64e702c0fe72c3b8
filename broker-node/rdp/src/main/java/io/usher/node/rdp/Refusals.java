package io.usher.node.rdp;

import io.netty.channel.Channel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses clients: counts, logs and closes the connection without an answer. RDP has an answer for refusals, the
 * negotiation failure, but clients interpret it as a missing feature of the server and try again with less security,
 * FreeRDP in the end without TLS. After a closed connection they try again as before, if at all.
 *
 * <p>All refusals are counted, but only a limited number a minute is logged, so that a flood of bad clients does not
 * flood the log. Safe for use by several threads.
 */
// Netty reports failed calls through the pipeline and the end of the channel, which are watched.
@SuppressWarnings("FutureReturnValueIgnored")
final class Refusals {
    private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);
    private static final int LINES_PER_MINUTE = 60;
    private static final long MINUTE_NANOS = 60_000_000_000L;

    private final ListenerCounters counters;
    private long minuteStart = System.nanoTime();
    private int lines;

    Refusals(ListenerCounters counters) {
        this.counters = counters;
    }

    /** Refuses a client. */
    void close(Channel client, Reason reason) {
        close(client, new Direction.Away(reason, ""));
    }

    /** Refuses a client, with further details in the log. */
    void close(Channel client, Direction.Away away) {
        counters.refused(away.reason().code());
        if (mayWrite()) {
            String about = away.about().isEmpty() ? "" : " " + away.about();
            LOG.info(
                    "refused client={} reason={}{}",
                    ClientOrigin.of(client),
                    away.reason().code(),
                    about);
        }
        client.close();
    }

    private synchronized boolean mayWrite() {
        long now = System.nanoTime();
        if (now - minuteStart > MINUTE_NANOS) {
            minuteStart = now;
            lines = 0;
        }
        lines++;
        return lines <= LINES_PER_MINUTE;
    }
}
