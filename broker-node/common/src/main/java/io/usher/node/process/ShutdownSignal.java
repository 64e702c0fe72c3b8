package io.usher.node.process;

import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for the signal that ends a process. */
public final class ShutdownSignal {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownSignal.class);

    private ShutdownSignal() {}

    /**
     * Waits for the signal, which then shuts the node down cleanly. Returns only by being interrupted.
     *
     * @param name kind of the node, for the log
     */
    public static void await(AutoCloseable node, String name) throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> close(node, name), name + "-end"));
        // A signal ends the process through the hook above; nothing else ends this wait.
        new CountDownLatch(1).await();
    }

    private static void close(AutoCloseable node, String name) {
        try {
            node.close();
        } catch (Exception e) {
            LOG.warn("the {} failed to close", name, e);
        }
    }
}
