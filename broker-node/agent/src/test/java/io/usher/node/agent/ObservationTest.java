package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.host.HostId;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ObservationTest {
    private final AgentThreads threads = AgentThreads.start();
    private final AtomicInteger looks = new AtomicInteger();

    @AfterEach
    void stop() {
        threads.close();
    }

    @Test
    void looksOnceForAllWhoAskWhileTheSourceIsBusy() throws Exception {
        Observation observation = new Observation(
                new HostId("host-1"),
                new CountingSource(),
                Duration.ofMinutes(1),
                new AgentLoop(threads, failure -> {}),
                sessions -> {});
        CountDownLatch busy = new CountDownLatch(1);
        var source = threads.sources().submit(() -> busy.await(20, TimeUnit.SECONDS));

        for (int client = 0; client < 250; client++) {
            observation.look();
        }
        busy.countDown();
        assertThat(source.get()).isTrue();
        awaitSource();
        assertThat(looks).hasValue(1);

        observation.look();
        awaitSource();
        assertThat(looks).as("a look after the first one has begun").hasValue(2);
    }

    @Test
    void theLoginsOfOneUserCannotOverflowTheInventory() {
        List<ObservedSession> all = IntStream.rangeClosed(0, 5_000)
                .mapToObj(i -> new ObservedSession(
                        "s" + i,
                        new UserName(i < 5_000 ? "mallory" : "alice"),
                        ObservedState.ACTIVE,
                        Optional.empty(),
                        Instant.ofEpochSecond(i)))
                .toList();
        assertThat(Observation.withinLimit(all)).hasSize(65).contains(all.get(0), all.get(5_000));
    }

    /** Waits until everything is done that was asked of the source before. */
    private void awaitSource() throws Exception {
        threads.sources().submit(() -> {}).get();
    }

    private final class CountingSource implements SessionSource {
        @Override
        public List<ObservedSession> observe() {
            looks.incrementAndGet();
            return List.of();
        }

        @Override
        public void end(String key) {}

        @Override
        public void disconnect(String key) {}
    }
}
