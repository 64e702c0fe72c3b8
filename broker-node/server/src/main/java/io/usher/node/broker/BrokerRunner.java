package io.usher.node.broker;

import io.usher.node.broker.config.ServerConfig;
import io.usher.node.replication.storage.ClosedDirectory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the broker of one site until the process ends. A broker that lost its vote starts again in the same process,
 * beside the brokers of other sites, because Ratis cannot turn a running voter into a standby.
 */
final class BrokerRunner {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerRunner.class);

    private final ServerConfig config;
    private final SharedResources common;
    /** Guarded by this. */
    private Optional<BrokerNode> running = Optional.empty();
    /** Guarded by this. */
    private boolean ended;

    BrokerRunner(ServerConfig config, SharedResources common) {
        this.config = config;
        this.common = common;
    }

    String site() {
        return config.siteId();
    }

    /** @throws IOException when it cannot start; says what to do */
    void begin() throws IOException, InterruptedException {
        boolean isFirst = config.storage().firstStart() && !hasServed();
        try {
            began(BrokerNode.start(config, common, false));
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            throw isFirst ? new FirstStartException(e) : e;
        }
    }

    private boolean hasServed() {
        try {
            ClosedDirectory directory = new ClosedDirectory(config.storage().directory());
            return !directory.isNew() && directory.group().isPresent();
        } catch (IOException e) {
            LOG.debug("cannot read the storage directory; the start reports the cause", e);
            return false;
        }
    }

    /**
     * Runs the broker until it no longer belongs to its site. The broker is still open then; {@link #end} closes it.
     */
    void goOn() throws IOException, InterruptedException {
        BrokerNode node = present();
        while (node.awaitExit() instanceof BrokerExit.Again again) {
            LOG.info("site {}: restarting in this process: {}", config.siteId(), again.why());
            node.close();
            node = began(BrokerNode.start(config, common, again.longTimeouts()));
        }
    }

    private synchronized BrokerNode present() {
        return running.orElseThrow(() -> new IllegalStateException("it has not started"));
    }

    private BrokerNode began(BrokerNode node) throws InterruptedException {
        synchronized (this) {
            if (!ended) {
                running = Optional.of(node);
                return node;
            }
        }
        node.close();
        // The process is about to end.
        new CountDownLatch(1).await();
        return node;
    }

    /** Hands over the leadership if the broker has it, so that the site needs no election timeout. */
    synchronized void resign() {
        running.ifPresent(BrokerNode::resign);
    }

    /** Closes the broker and prevents another start. */
    synchronized void end() {
        ended = true;
        running.ifPresent(BrokerNode::close);
    }
}
