package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogPosition;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import io.usher.node.agent.session.ObservedSession;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A user returns to a desktop, and disconnects before the agent has seen the client there. */
class EarlyDisconnectsTest {
    private static final SessionId SESSION = new SessionId(new LogPosition(9, 0));
    private static final ObservedSession DESKTOP = new ObservedSession(
            "xrdp-10-1", new UserName("alice"), ObservedState.DISCONNECTED, Optional.empty(), Instant.EPOCH);

    private final Presence presence = new Presence(Duration.ofMinutes(1), new NameCheck(warning -> {}));
    private final EarlyDisconnects disconnects = new EarlyDisconnects(presence);

    @BeforeEach
    void returnAndDisconnect() {
        presence.arrived(SESSION, "alice", Duration.ZERO);
        presence.connected(SESSION);
        observeAt(0, DESKTOP);
        presence.left(SESSION, Duration.ZERO);
        disconnects.left(
                new Entry.Granted(SESSION, Optional.of("alice"), new Fence(new LogPosition(12, 0))), Duration.ZERO);
    }

    @Test
    void theSessionEndsWithItsDesktop() {
        observeAt(10, DESKTOP);
        assertThat(presence.entries()).hasSize(1);

        observeAt(11);
        assertThat(presence.entries()).isEmpty();
    }

    @Test
    void theSessionRemainsWhileTheHostMayStillStartAnotherDesktop() {
        observeAt(2);
        assertThat(presence.entries()).hasSize(1);

        observeAt(3);
        assertThat(presence.entries()).isEmpty();
    }

    private void observeAt(int second, ObservedSession... desktops) {
        Duration now = Duration.ofSeconds(second);
        presence.observe(List.of(desktops), now);
        assertThat(disconnects.takeFailed(Map.of(), now)).as("failed logons").isEmpty();
    }
}
