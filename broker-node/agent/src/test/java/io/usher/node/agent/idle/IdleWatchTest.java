package io.usher.node.agent.idle;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.UserMessage;
import io.usher.node.agent.session.XDisplay;
import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One desktop that is observed every second, with a timeout of 20 minutes. */
class IdleWatchTest {
    private static final InventoryEntry ENTRY = InventoryEntry.newBuilder()
            .setKey("10")
            .setSession("sessions/s-1-0")
            .setState(InventoryEntry.State.STATE_ACTIVE)
            .build();

    private final List<String> events = new ArrayList<>();
    private final Desktop desktop = new Desktop();
    private int now;
    private final IdleWatch watch = new IdleWatch(desktop, () -> Duration.ofSeconds(now), Runnable::run, Runnable::run);

    @BeforeEach
    void setTimeout() {
        watch.setTimeout(Duration.ofMinutes(20));
    }

    @Test
    void aUserIsReportedIdleThenWarnedThenDisconnected() {
        runUntil(300);
        assertThat(watch.describe(ENTRY)).isEqualTo(ENTRY);
        assertThat(desktop.measurements).isZero();

        runUntil(301);
        assertThat(watch.describe(ENTRY).getState()).isEqualTo(InventoryEntry.State.STATE_IDLE);

        runUntil(5_000);
        assertThat(events).containsExactly("warned at 1140", "disconnected at 1200");
    }

    @Test
    void inputAfterTheWarningStartsTheTimeAgain() {
        runUntil(1_199);
        desktop.lastInput = now;
        runUntil(1_201);
        assertThat(watch.describe(ENTRY)).isEqualTo(ENTRY);

        runUntil(5_000);
        assertThat(events).containsExactly("warned at 1140", "warned at 2339", "disconnected at 2399");
    }

    @Test
    void aReconnectCountsAsInput() {
        runUntil(3_000);
        desktop.state = ObservedState.ACTIVE;
        runUntil(5_000);

        assertThat(events).endsWith("disconnected at 1200", "warned at 4140", "disconnected at 4200");
    }

    @Test
    void aShorterTimeoutStillGivesTheWholeWarning() {
        runUntil(1_000);
        watch.setTimeout(Duration.ofMinutes(5));
        runUntil(5_000);

        assertThat(events).containsExactly("warned at 1000", "disconnected at 1060");
    }

    @Test
    void aTabGetsTimeToDisconnectByItself() {
        watch.admitted(ENTRY.getSession(), true);
        runUntil(5_000);

        assertThat(events).containsExactly("warned at 1320", "disconnected at 1380");
    }

    @Test
    void withoutATimeoutNothingIsMeasured() {
        watch.setTimeout(Duration.ZERO);
        runUntil(5_000);

        assertThat(desktop.measurements).isZero();
    }

    @Test
    void aDesktopThatCannotBeMeasuredStaysAndIsAskedTwiceAMinute() {
        desktop.canMeasure = false;
        runUntil(3_300);

        assertThat(events).isEmpty();
        assertThat(desktop.measurements).isEqualTo(100);
    }

    @Test
    void aDesktopThatCannotShowTheWarningIsDisconnected() {
        desktop.canWarn = false;
        runUntil(5_000);

        assertThat(events).containsExactly("disconnected at 1200");
    }

    private void runUntil(int seconds) {
        for (; now < seconds; now++) {
            watch.observed(desktop.observe(), () -> List.of(ENTRY));
        }
    }

    private final class Desktop implements SessionSource {
        ObservedState state = ObservedState.ACTIVE;
        int lastInput = -10_000;
        int measurements;
        boolean canMeasure = true;
        boolean canWarn = true;

        @Override
        public List<ObservedSession> observe() {
            XDisplay display = new XDisplay(10, Duration.ZERO, Optional.empty());
            return List.of(new ObservedSession(
                    ENTRY.getKey(),
                    new UserName("alice"),
                    state,
                    Optional.empty(),
                    Instant.EPOCH,
                    false,
                    Optional.of(display)));
        }

        @Override
        public Duration idleTime(ObservedSession session) throws SessionSourceException {
            measurements++;
            return canMeasure ? Duration.ofSeconds(now - lastInput) : SessionSource.super.idleTime(session);
        }

        @Override
        public void message(String key, UserMessage message) throws SessionSourceException {
            if (!canWarn) {
                SessionSource.super.message(key, message);
            }
            events.add("warned at " + now);
        }

        @Override
        public void disconnect(String key) {
            state = ObservedState.DISCONNECTED;
            events.add("disconnected at " + now);
        }

        @Override
        public void end(String key) {
            events.add("ended at " + now);
        }
    }
}
