package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.ElectionSettings;
import io.usher.node.replication.ReplicationSettings;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A broker on a slow machine is elected while it still starts. */
class EarlyLeadTest {

    private static final ElectionSettings HASTY =
            new ElectionSettings(Duration.ofMillis(100), Duration.ofMillis(150), Duration.ofMillis(100));

    /** Holds up the start of Ratis, and not its election, which logs as well. */
    private static final class SlowStart extends UnsynchronizedAppenderBase<ILoggingEvent> {
        private volatile boolean hasHeldUp;

        @Override
        protected void append(ILoggingEvent event) {
            if (event.getMessage().contains("start RPC server")) {
                hasHeldUp = true;
                try {
                    Thread.sleep(1000);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    private final Logger log = (Logger) LoggerFactory.getLogger(RaftServer.class);
    private final SlowStart slow = new SlowStart();

    @TempDir
    private Path folder;

    @BeforeEach
    void listen() {
        slow.start();
        log.addAppender(slow);
        log.setLevel(Level.INFO);
        log.setAdditive(false);
    }

    @AfterEach
    void leave() {
        log.detachAppender(slow);
        log.setLevel(null);
        log.setAdditive(true);
    }

    @Test
    void beginsItsDutiesAllTheSame() {
        try (TestSite site = new TestSite(folder, TestSite.RARE_SNAPSHOTS, 1)) {
            BrokerId only = site.ids().get(0);
            ReplicationSettings base = site.settings(only, true);
            site.start(
                    only,
                    new ReplicationSettings(base.group(), base.storage(), HASTY, base.batching(), base.snapshots()));

            await().untilAsserted(() -> assertThat(site.heard(only).terms()).isNotEmpty());
            assertThat(slow.hasHeldUp)
                    .as("Ratis tells by this message that it starts")
                    .isTrue();
        }
    }
}
