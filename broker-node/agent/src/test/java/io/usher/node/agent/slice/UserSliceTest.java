package io.usher.node.agent.slice;

import static io.usher.node.agent.slice.FakeHost.MANAGER;
import static io.usher.node.agent.slice.FakeHost.SLICE;
import static io.usher.node.agent.slice.FakeHost.UID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.usher.node.agent.load.LoadSample;
import io.usher.proto.v1.HostUsage.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which processes belong to a desktop, among the jobs of an earlier one and an SSH login. */
class UserSliceTest {
    private static final Login DESKTOP = new Login(UID, "c2", 200);

    private final FakeHost host;

    UserSliceTest(@TempDir Path root) throws IOException {
        host = new FakeHost(root);
        host.process(MANAGER + "init.scope", 100, UID, "");
        host.process(MANAGER + "session.slice/pipewire.service", 101, UID, "");
        host.process(SLICE + "session-c1.scope", 110, UID, "nohup");
        host.process(MANAGER + "app.slice/run-old.service", 111, UID, "");
        host.process(SLICE + "session-c2.scope", 200, 0, "");
        host.process(SLICE + "session-c2.scope", 201, UID, "COLORTERM=yes TERM=dumb");
        host.process(SLICE + "session-c2.scope", 202, UID, "nohup");
        host.process(SLICE + "session-c2.scope", 203, UID, "TERM=xterm");
        host.process(MANAGER + "app.slice/vte-spawn-1.scope", 210, UID, "TERM=xterm XDG_SESSION_ID=c2");
        host.process(MANAGER + "app.slice/backup.service/below", 211, UID, "");
    }

    @Test
    void aLogOffEndsOnlyWhatTheDesktopStarted() throws IOException {
        assertThat(slice().with(DESKTOP).leftovers(DESKTOP, false))
                .map(UserProcess::pid)
                .containsExactlyInAnyOrder(101L, 201L);
    }

    @Test
    void aResetEndsTheJobsOfItsSessionButNotEarlierOnes() throws IOException {
        assertThat(slice().with(DESKTOP).unitsOf(DESKTOP, false))
                .map(Unit::name)
                .containsExactlyInAnyOrder(
                        "session-c2.scope", "pipewire.service", "vte-spawn-1.scope", "backup.service");
    }

    @Test
    void whatAnotherLoginMayNeedIsSpared() throws IOException {
        host.process(SLICE + "session-7.scope", 150, 0, "");
        host.process(MANAGER + "app.slice/tmux-spawn-1.scope", 220, UID, "TERM=screen XDG_SESSION_ID=7");

        assertThat(slice("7").with(DESKTOP).unitsOf(DESKTOP, false))
                .map(Unit::name)
                .containsExactlyInAnyOrder("session-c2.scope", "vte-spawn-1.scope");
    }

    @Test
    void theServicesOfAUserWhoLingersAreSpared() throws IOException {
        assertThat(slice().with(DESKTOP).unitsOf(DESKTOP, true))
                .map(Unit::name)
                .containsExactlyInAnyOrder("session-c2.scope", "vte-spawn-1.scope");
    }

    @Test
    void onlyTheFirstProcessOfALoginLeadsToIt() throws IOException {
        assertThat(host.groups.loginOf(200)).contains(DESKTOP);
        assertThat(host.groups.loginOf(201)).isEmpty();
    }

    @Test
    void usageTellsTheSessionFromEarlierJobs() throws IOException, InterruptedException {
        host.write("sys/fs/cgroup/" + SLICE + "session-c1.scope/memory.stat", "anon 5000000\nfile 9\nshmem 1\n");

        assertThat(new UsageMeter(host.groups)
                        .measure(List.of("c2"), Map.of("c2", "sessions/s-5-0"), new LoadSample(0, 0, 10_000_000, 2))
                        .getEntriesList())
                .extracting(Entry::getKind, Entry::getSession, Entry::getProcessCount, Entry::getMemoryBytes)
                .containsExactly(
                        tuple(Entry.Kind.KIND_JOBS, "", 2, 5_102_401L),
                        tuple(Entry.Kind.KIND_SESSION, "sessions/s-5-0", 7, 716_800L));
    }

    private UserSlice slice(String... open) throws IOException {
        return UserSlice.of(UID, host.groups.units(UID), List.of(open));
    }
}
