package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchdogTest {

    private final RecordingListener listener = new RecordingListener();
    private boolean closed;
    private long freeBytes = 400;
    private final Watchdog watchdog = new Watchdog(() -> closed, () -> freeBytes, 400, listener);

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            watchdog.tick();
        }
    }

    @Test
    void waitsForAnExplanationBeforeItEndsABrokerThatClosed() {
        closed = true;
        tick(Watchdog.GRACE_TICKS - 1);
        closed = false;
        tick(1);
        closed = true;
        tick(Watchdog.GRACE_TICKS - 1);
        assertThat(listener.faults()).isEmpty();
        tick(1);
        assertThat(listener.faults()).singleElement().asString().contains("closed by itself");
    }

    @Test
    void endsABrokerBeforeItsDiskIsFull() {
        freeBytes = 100;
        tick(1);
        assertThat(listener.faults()).isEmpty();
        freeBytes = 99;
        tick(1);
        assertThat(listener.faults()).singleElement().asString().contains("almost full; free some space");
    }

    /** As after an error of the thread that applies the log. */
    @Test
    void endsABrokerWhoseRatisClosedWithoutAWord(@TempDir Path folder) throws IOException {
        try (TestSite site = new TestSite(folder, 1, TestSite.RARE_SNAPSHOTS)) {
            BrokerId only = site.awaitPrimary();
            site.broker(only).division().orElseThrow().close();
            List<String> faults = site.heard(only).faults();
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> !faults.isEmpty());
            assertThat(faults).singleElement().asString().contains("closed by itself");
            faults.clear();
        }
    }
}
