package io.usher.node.agent.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import io.usher.node.agent.session.LogindSessionSource;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.XDisplay;
import io.usher.node.process.BootClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No cleanup is run here, so none finishes. */
class CleaningSourceTest {
    private final List<Runnable> cleanups = new ArrayList<>();
    private final Desktops desktops = new Desktops();
    private final CleaningSource source;
    private Duration now = Duration.ZERO;

    CleaningSourceTest(@TempDir Path root) throws IOException, SessionSourceException {
        FakeHost host = new FakeHost(root);
        host.process(FakeHost.SLICE + "session-c1.scope", 200, 0, "");
        BootClock clock = () -> now;
        Logind logind = new Logind(new LogindSessionSource(clock), root.resolve("held"));
        source = new CleaningSource(desktops, host.groups, logind, clock, cleanups::add);
        assertThat(source.observe()).hasSize(1);
    }

    @Test
    void anOrderedEndIsNotReportedWhileProcessesAreLeft() throws SessionSourceException {
        source.end("one");

        assertThat(source.observe()).map(ObservedSession::state).containsExactly(ObservedState.DISCONNECTED);
        now = Cleanup.TIME_LIMIT;
        assertThat(source.observe()).isEmpty();
        assertThat(cleanups).hasSize(1);
    }

    @Test
    void aUserWhoLogsOutDoesNotWaitForTheCleanup() throws SessionSourceException {
        desktops.end("one");

        assertThat(source.observe()).isEmpty();
        assertThat(cleanups).hasSize(1);
    }

    @Test
    void anAbandonedDesktopKeepsItsProgramsUntilItEnds() throws SessionSourceException {
        desktops.listed = List.of();
        assertThat(source.observe()).isEmpty();
        assertThat(cleanups).isEmpty();

        desktops.end("one");
        assertThat(source.observe()).isEmpty();
        assertThat(cleanups).hasSize(1);
    }

    private static final class Desktops implements SessionSource {
        Map<String, Long> leaders = Map.of("one", 200L);
        List<ObservedSession> listed = List.of(new ObservedSession(
                "one",
                new UserName("anna"),
                ObservedState.ACTIVE,
                Optional.empty(),
                Instant.EPOCH,
                false,
                Optional.of(new XDisplay(10, Duration.ZERO, Optional.empty()))));

        @Override
        public List<ObservedSession> observe() {
            return listed;
        }

        @Override
        public Map<String, Long> leaders() {
            return leaders;
        }

        @Override
        public void end(String key) {
            listed = List.of();
            leaders = Map.of();
        }

        @Override
        public void disconnect(String key) {
            throw new UnsupportedOperationException();
        }
    }
}
