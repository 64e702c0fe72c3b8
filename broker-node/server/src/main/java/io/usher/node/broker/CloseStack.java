package io.usher.node.broker;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a broker in the order of their start, closed in reverse order. Not thread-safe. */
final class CloseStack implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CloseStack.class);

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();

    /** Adds a part that has just started, and returns it. */
    <T extends AutoCloseable> T add(T part) {
        parts.push(part);
        return part;
    }

    /** Adds parts that have just started, in order. */
    void addAll(AutoCloseable... started) {
        for (AutoCloseable part : started) {
            parts.push(part);
        }
    }

    /** Closes all parts in reverse order. A failure is logged, and the remaining parts are closed all the same. */
    @Override
    @SuppressWarnings("try")
    public void close() {
        while (!parts.isEmpty()) {
            try {
                parts.pop().close();
            } catch (Exception e) {
                LOG.warn("a part of the broker failed to close", e);
            }
        }
    }
}
