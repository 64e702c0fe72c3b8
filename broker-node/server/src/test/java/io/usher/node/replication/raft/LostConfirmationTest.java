package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A connection breaks after an entry has arrived and before its confirmation is back. */
class LostConfirmationTest {

    /** What Ratis runs when an entry has been handed to the log of a follower. */
    private static final String RECEIVED = "RaftServerImpl.appendEntries.logComplete";

    /** It takes a fraction of a second, on a busy machine some more; without help it would take for ever. */
    private static final Duration SOON = Duration.ofSeconds(10);

    @TempDir
    private Path folder;

    @Test
    void holdsUpNobody() {
        try (TestSite site = new TestSite(folder, 3, TestSite.RARE_SNAPSHOTS)) {
            BrokerId primary = site.awaitPrimary();
            site.prepare(primary, 1);
            site.stop(site.awaitOtherSecondary());
            BrokerId secondary = site.awaitSecondary();
            AtomicBoolean isLost = loseNextConfirmation(site.broker(primary), site.broker(secondary));

            long begun = System.nanoTime();
            TestSite.join(site.assign(primary, "ann", "request-1"));

            assertThat(isLost).isTrue();
            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(SOON);
        }
    }

    /** Breaks the connection once, when the secondary has something that it had not before. */
    private static AtomicBoolean loseNextConfirmation(Replication primary, Replication secondary) {
        AtomicBoolean isLost = new AtomicBoolean();
        RaftServer.Division receiver = secondary.division().orElseThrow();
        long known = receiver.getRaftLog().getNextIndex();
        CodeInjectionForTesting.put(RECEIVED, (local, remote, arguments) -> {
            // Stays behind when the test is over, and must leave others alone then.
            if (!isLost.get()
                    && local.equals(receiver.getId())
                    && receiver.getRaftLog().getNextIndex() > known
                    && isLost.compareAndSet(false, true)) {
                breakConnection(primary.division().orElseThrow().getRaftServer(), receiver.getId());
            }
            return false;
        });
        return isLost;
    }

    private static void breakConnection(RaftServer from, RaftPeerId to) {
        // Ratis lets a connection end what is under way, unless it is interrupted.
        Thread.currentThread().interrupt();
        try {
            from.getServerRpc().handleException(to, new IOException("the connection is broken"), true);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
