package io.usher.node.agent.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.usher.core.model.host.ObservedState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class XrdpSessionSourceTest extends SampleProc {
    @Test
    void seesWhoIsConnectedAndWhoIsNot() throws Exception {
        List<ObservedSession> sessions = source.observe();

        assertThat(sessions).extracting(ObservedSession::key).containsExactly("xrdp-10-81354", "xrdp-11-82020");
        assertThat(sessions)
                .extracting(ObservedSession::state)
                .containsExactly(ObservedState.ACTIVE, ObservedState.DISCONNECTED);
        String owner = Files.getOwner(proc).getName();
        assertThat(sessions).allMatch(session -> session.user().value().equals(owner));
    }

    @Test
    void listsADesktopThatOutlivedItsSessionManagerOnlyWhileItsClientStays() throws Exception {
        source.observe();
        assertThat(source.xrdp().daemons()).containsExactlyInAnyOrder(17L, 18L);
        for (long pid : List.of(17L, 64L, 80L)) {
            remove(pid);
        }
        process(64, 1, "xrdp-sesman", 81_100);
        process(80, 1, "xrdp-sesexec", 82_000);

        assertThat(source.observe()).extracting(ObservedSession::key).containsExactly("xrdp-10-81354");
        assertThat(source.xrdp().orphans().values()).containsExactlyInAnyOrder(10, 11);
        assertThat(source.xrdp().hasSessionManager()).isFalse();
        assertThat(signals).isEmpty();
    }

    @Test
    void keepsTheUserOfADesktopWhileTheDirectoryOfUsersDoesNotAnswer() throws Exception {
        Map<String, String> names = new TreeMap<>(Map.of("66", "alice", "82", "#10002"));
        OwnerNames owners =
                directory -> names.getOrDefault(proc.relativize(directory).toString(), "root");
        source = sourceWith(owners);
        assertThat(users()).containsExactly("alice", "10002");

        names.putAll(Map.of("66", "#10001", "82", "bob"));
        assertThat(users()).containsExactly("alice", "bob");

        names.put("82", "#10002");
        assertThat(users()).containsExactly("alice", "bob");
    }

    @Test
    void asksNobodyButTheXServersOfXrdpForOwnerAndCommandLine() throws Exception {
        Set<String> asked = new TreeSet<>();
        OwnerNames owners = directory -> {
            asked.add(proc.relativize(directory).toString());
            return "alice";
        };
        source = sourceWith(owners);

        source.observe();

        assertThat(asked).containsExactly("66", "82");
    }

    @Test
    void seesDesktopsOfXvncLikeThoseOfXorg() throws Exception {
        process(100, 17, "xrdp-sesman", 83_000);
        process(101, 100, "openbox", 83_001);
        process(102, 100, "Xvnc", 83_002, "Xvnc", ":12", "-auth", ".Xauthority", "-rfbauth", "/home/eve/.vnc/p:12");
        process(110, 17, "xrdp-sesman", 84_000);
        process(111, 110, "Xtigervnc", 84_002, "Xvnc", ":13");

        sockets(102, 5002);
        // One client is attached to display 12, by xrdp's process 63; display 13 listens for the next.
        Files.writeString(proc.resolve("net/tcp"), """
                  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
                   0: 0100007F:1717 00000000:0000 0A 00000000:00000000 00:00000000 00000000 61001        0 5001 1 0 100 0 0 10 0
                   1: 0100007F:1718 0100007F:A2C4 01 00000000:00000000 00:00000000 00000000 61001        0 5002 1 0 20 4 30 10 -1
                   2: 0100007F:A2C4 0100007F:1718 01 00000000:00000000 02:000000D4 00000000     0        0 5003 2 0 20 4 31 10 -1
                """);

        assertThat(source.observe())
                .extracting(ObservedSession::key, ObservedSession::state)
                .contains(
                        tuple("xrdp-12-83002", ObservedState.ACTIVE),
                        tuple("xrdp-13-84002", ObservedState.DISCONNECTED))
                .hasSize(4);
        sockets(63, 5003);
        source.disconnect("xrdp-12-83002");

        source.end("xrdp-12-83002");
        source.reset("xrdp-13-84002");
        assertThat(signals).containsExactly("TERM 63", "TERM 101", "KILL 111", "KILL 111");
    }

    @Test
    void readsWhoGotNoDesktopInTheLogThatXrdpIsSetTo() throws Exception {
        Path configuration = proc.resolve("sesman.ini");
        Path log = Files.writeString(proc.resolve("own.log"), "");
        Files.writeString(proc.resolve("17/cmdline"), "/usr/sbin/xrdp-sesman\0--config\0" + configuration + "\0");
        Files.writeString(configuration, "[Logging]\nLogFile=" + log + "\n[ChansrvLogging]\nLogFile=other.log\n");
        source.observe();
        assertThat(source.unserved()).isEmpty();

        Files.writeString(log, "[20261223-06:13:10] [INFO ] ++ created session (access granted): username bob\n");
        source.observe();
        assertThat(new RebootCommandSource(source, List.of(), Duration.ofSeconds(1)).unserved())
                .isEqualTo(Map.of("bob", now));
    }

    @Test
    void readsAnewHowManySessionsXrdpTakes() throws Exception {
        Path configuration = proc.resolve("sesman.ini");
        Files.writeString(proc.resolve("17/cmdline"), "/usr/sbin/xrdp-sesman\0--config\0" + configuration + "\0");
        Files.writeString(configuration, "[Sessions]\nMaxSessions=50\n");
        source.observe();
        assertThat(source.sessionLimit()).isEqualTo(50);

        Files.writeString(configuration, "[Sessions]\nMaxSessions=20\n");
        source.observe();
        assertThat(source.sessionLimit()).isEqualTo(20);

        Files.delete(configuration);
        assertThat(source.observe()).as("sessions are seen all the same").hasSize(2);
        assertThat(source.sessionLimit()).isEqualTo(20);
    }

    @Test
    void endsSessionsWithoutTheDirectoryOfUsersAndAfterOneLook() throws Exception {
        OwnerNames hanging = directory -> {
            throw new AssertionError("asked whose " + directory + " is");
        };
        source = sourceWith(hanging);

        source.reset("xrdp-10-81354");
        Files.writeString(proc.resolve("82/cmdline"), "");
        source.reset("xrdp-11-82020");

        assertThat(signals).containsExactly("KILL 65", "KILL 66", "KILL 81", "KILL 82");
    }

    /** The agent always wraps its source, and lists the keys when its lease has run out: the network may be gone. */
    @Test
    void listsKeysWithoutTheDirectoryOfUsersThroughItsWrapper() throws Exception {
        OwnerNames hanging = directory -> {
            throw new AssertionError("asked whose " + directory + " is");
        };
        source = sourceWith(hanging);

        assertThat(new RebootCommandSource(source, List.of(), Duration.ofSeconds(1)).keys())
                .containsExactly("xrdp-10-81354", "xrdp-11-82020");
    }

    @Test
    void endsNoProcessThatHasEverybodysConnection() throws Exception {
        Path descriptors = Files.createDirectory(proc.resolve("18/fd"));
        Files.createSymbolicLink(descriptors.resolve("7"), Path.of("socket:[10045]"));
        Files.createSymbolicLink(Files.createDirectory(proc.resolve("63/fd")).resolve("7"), Path.of("socket:[10046]"));

        source.endConnection(10046);
        assertThat(signals).containsExactly("TERM 63");

        Files.delete(proc.resolve("63/fd/7"));
        Files.delete(proc.resolve("63/fd"));
        remove(63);
        assertThatThrownBy(() -> source.endConnection(10045))
                .isInstanceOf(SessionSourceException.class)
                .hasMessageContaining("fork=true");
        assertThat(signals).hasSize(1);
    }

    @Test
    void endsASessionThroughItsWindowManager() throws Exception {
        source.end("xrdp-10-81354");

        assertThat(signals).containsExactly("TERM 65");
    }

    @Test
    void killsAWindowManagerThatStaysThereAfterBeingAsked() throws Exception {
        source.end("xrdp-10-81354");
        now = now.plusSeconds(9);
        source.end("xrdp-10-81354");
        now = now.plusSeconds(1);
        source.end("xrdp-10-81354");

        assertThat(signals).containsExactly("TERM 65", "TERM 65", "KILL 65");
    }

    @Test
    void endsTheServerWhenNoWindowManagerRuns() throws Exception {
        remove(81);

        source.end("xrdp-11-82020");

        assertThat(signals).containsExactly("TERM 82");
    }

    @Test
    void leavesASessionAloneThatHasTheDisplayOfAnEarlierOne() throws Exception {
        source.end("xrdp-10-70000");
        source.disconnect("xrdp-10-70000");

        assertThat(signals).isEmpty();
    }

    @Test
    void givesNoListRatherThanHalfAList() throws IOException {
        Files.delete(proc.resolve("net/unix"));

        assertThatThrownBy(() -> source.observe())
                .isInstanceOfSatisfying(
                        SessionSourceException.class,
                        e -> assertThat(e.kind()).isEqualTo(SessionSourceException.Kind.UNAVAILABLE));
    }

    @Test
    void disconnectsTheClientOfOneDisplay() throws Exception {
        sockets(63, 10045);
        Files.createSymbolicLink(proc.resolve("63/fd/5"), Path.of("/dev/null"));
        source.disconnect("xrdp-11-82020");
        assertThat(signals).isEmpty();
        source.disconnect("xrdp-10-81354");
        assertThat(signals).containsExactly("TERM 63");
    }

    @Test
    void tracesRelayedClientsToTheirDisplays() throws Exception {
        process(100, 17, "xrdp-sesexec", 83_000);
        process(102, 100, "Xvnc", 83_002, "Xvnc", ":12");
        sockets(102, 706);
        process(120, 18, "xrdp", 84_000);
        process(121, 18, "xrdp", 85_000);
        Files.writeString(proc.resolve("net/tcp"), """
                   0: 0100007F:0D3E 0100007F:9C41 01 00000000:00000000 00:00000000 00000000 0 0 701 1
                   1: 0100007F:0D3E 0100007F:9C43 01 00000000:00000000 00:00000000 00000000 0 0 703 1
                   2: 0200007F:0D3E 0200007F:9C43 01 00000000:00000000 00:00000000 00000000 0 0 704 1
                   3: 0100007F:A2C4 0100007F:1718 01 00000000:00000000 00:00000000 00000000 0 0 705 1
                   4: 0100007F:1718 0100007F:A2C4 01 00000000:00000000 00:00000000 00000000 61001 0 706 1
                """);
        String mapped = "0000000000000000FFFF00000100007F";
        Files.writeString(
                proc.resolve("net/tcp6"), "0: " + mapped + ":0D3E " + mapped + ":9C42 01 0:0 0:0 0 0 0 702 1");
        sockets(63, 701, 704, 10045);
        sockets(120, 702, 705);
        sockets(121, 703);
        Set<HostConnection> all = Set.of(from(40_001), from(40_002), from(40_003));

        assertThat(source.desktopsOf(all))
                .isEqualTo(Map.of(from(40_001), Set.of("xrdp-10-81354"), from(40_002), Set.of("xrdp-12-83002")));

        sockets(18, 703, 10045);
        assertThatThrownBy(() -> source.desktopsOf(all)).hasMessageContaining("set fork=true");
    }

    @Test
    void readsAnyNameOfAProcess() throws IOException {
        String stat = "81 (sh (start) wm) S 80" + " 0".repeat(17) + " 82010 0\n";

        assertThat(ProcessTable.parse(stat, "alice", List.of()))
                .isEqualTo(new HostProcess(81, 80, "sh (start) wm", 82_010, "alice", List.of()));
        assertThatThrownBy(() -> ProcessTable.parse("81 sh S 80", "alice", List.of()))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> ProcessTable.parse("81 (sh) S 80 1 2", "alice", List.of()))
                .isInstanceOf(IOException.class);
    }

    @Test
    void endsADesktopThatXrdpHasLeftBehindWhenItsUserGetsANewOne() throws Exception {
        restartXrdp();
        assertThat(source.observe()).isEmpty();
        assertThat(source.xrdp().orphans().values()).containsExactly(11);

        process(100, 17, "xrdp-sesexec", 90_000);
        process(101, 100, "Xorg", 90_010, "/usr/lib/xorg/Xorg", ":12");
        runs(101, USER + 1, "/usr/lib/xorg/Xorg");
        source.observe();
        assertThat(signals).as("after the logon of another user").isEmpty();

        runs(101, USER, "/usr/lib/xorg/Xorg");
        source.observe();
        assertThat(signals).containsExactly("TERM 82", "TERM 83");
        now = now.plusSeconds(10);
        source.observe();
        assertThat(signals).endsWith("KILL 82", "KILL 83");
    }

    @Test
    void endsItAfterAnHourOtherwise() throws Exception {
        restartXrdp();
        source.observe();

        now = now.plus(AbandonedDesktops.KEPT).minusSeconds(1);
        source.observe();
        assertThat(signals).isEmpty();
        now = now.plusSeconds(1);
        source.observe();
        assertThat(signals).containsExactly("TERM 82", "TERM 83");
    }

    /** As xrdp 0.10 leaves a host. The X server of the machine's own screen has no parent either. */
    private void restartXrdp() throws Exception {
        for (long pid : List.of(63L, 64L, 65L, 66L, 74L, 80L)) {
            remove(pid);
        }
        process(82, 1, "Xorg", 82_020, "/usr/lib/xorg/Xorg", ":11", "-config", "xrdp/xorg.conf");
        process(83, 1, "xrdp-chansrv", 82_030);
    }

    private List<String> users() throws SessionSourceException {
        return source.observe().stream().map(session -> session.user().value()).toList();
    }
}
