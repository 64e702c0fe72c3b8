package io.usher.node.replication.raft;

import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Ratis server for the parts that are built before it starts. Thread-safe. */
final class CurrentNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CurrentNode.class);

    private volatile Optional<RaftNode> node = Optional.empty();

    void started(RaftNode started) {
        node = Optional.of(started);
    }

    RaftNode running() throws IOException {
        return node.orElseThrow(() -> new IOException("replication is not running"));
    }

    Optional<RaftServer.Division> division() {
        try {
            return node.isPresent() ? Optional.of(node.get().division()) : Optional.empty();
        } catch (IOException e) {
            // Ratis has closed; the last known members are still valid.
            LOG.debug("the log is not open", e);
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        if (node.isPresent()) {
            node.get().close();
        }
    }
}
