package io.usher.node.agent.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Processes, sockets and log lines of users that look like xrdp's. */
class XrdpImpostorsTest extends SampleProc {
    private static final String ALICE = "xrdp-10-81354";
    private static final String BOB = "xrdp-11-82020";

    @ParameterizedTest
    @CsvSource({
        "xrdp-sesman, 61001, /tmp/xrdp-sesman",
        "xrdp-sesexec, 61001, /tmp/xrdp-sesexec",
        "xrdp-sesman, 0, /usr/bin/sudo"
    })
    void onlyTheRealSessionManagerHasDesktopsAndAConfiguration(String name, long uid, String executable)
            throws Exception {
        Path real = Files.writeString(proc.resolve("real.ini"), "[Sessions]\nMaxSessions=70\n");
        Path forged = Files.writeString(proc.resolve("forged.ini"), "[Sessions]\nMaxSessions=1\n");
        process(17, 1, "xrdp-sesman", 100, "xrdp-sesman", "--config", real.toString());
        process(5, 1, "xrdp-sesman", 85_000, "xrdp-sesman", "--config", forged.toString());
        process(6, 5, name, 85_001);
        process(7, 6, "Xorg", 85_002, "Xorg", ":12");
        process(8, 1, "xrdp", 85_003);
        for (long pid : List.of(5L, 6L, 8L)) {
            runs(pid, uid, executable);
        }

        assertThat(source.observe()).extracting(ObservedSession::key).containsExactly(ALICE, BOB);
        assertThat(source.sessionLimit()).isEqualTo(70);
        assertThat(source.xrdp().daemons()).containsExactlyInAnyOrder(17L, 18L);
    }

    @Test
    void aSessionOutlivesAnUpgradeOfXrdpButNotItsXServer() throws Exception {
        runs(64, 0, "/usr/sbin/xrdp-sesman (deleted)");
        assertThat(source.keys()).containsExactly(ALICE, BOB);
        Files.writeString(proc.resolve("82/status"), "Name:\tXorg\nState:\tZ (zombie)\nUid:\t61001\n");
        assertThat(source.keys()).containsExactly(ALICE);
    }

    @ParameterizedTest
    @CsvSource({"xrdp-sesman, 82010", "xrdp-sesexec, 82030"})
    void aWindowManagerIsNoSecondDesktop(String session, long started) throws Exception {
        process(80, 17, session, 82_000);
        process(81, 80, "Xorg", started, "Xorg", ":10");
        assertThat(source.keys()).containsExactly(ALICE, BOB);
        source.end(BOB);
        assertThat(signals).containsExactly("TERM 81");
    }

    @Test
    void renamingAnXServerDoesNotHideIt() throws Exception {
        source.observe();
        process(82, 80, "hidden", 82_020, "hidden", ":10");
        assertThat(source.keys()).containsExactly(ALICE, BOB);
    }

    @Test
    void aConnectionBelongsToTheXServerThatHasItsSocket() throws Exception {
        process(82, 80, "Xorg", 82_020, "Xorg", ":10");
        sockets(63, 701, 10045);
        Files.writeString(proc.resolve("net/tcp"), """
                0: 0100007F:0D3E 0100007F:9C41 01 0:0 0:0 0 0 0 701 1
                1: 0100007F:0D3E 0100007F:9C42 01 0:0 0:0 0 0 0 702 1
                """);

        assertThat(source.desktopsOf(Set.of(from(40_001), from(40_002))))
                .isEqualTo(Map.of(from(40_001), Set.of(ALICE), from(40_002), Set.of()));
        source.disconnect("xrdp-10-82020");
        assertThat(signals).isEmpty();
    }

    @Test
    void socketsOfUsersConnectNoDesktop() throws Exception {
        ss += "u_str ESTAB 0 0 /tmp/xrdp_display_11 900 * 901\n";
        // The last line is part of a socket's name, and has the inode of bob's listening socket.
        Files.writeString(
                proc.resolve("net/unix"),
                SOCKETS + "0: 3 0 0 1 03 900 /tmp/xrdp_display_11\n0: 3 0 0 1 03 10137 /xrdp_display_11\n");
        assertThat(source.detachedDisplays().values()).containsExactly(11);
    }

    @Test
    void aLineInTheLogDoesNotAccuseASessionThatRunsTheHelper() throws Exception {
        Path log = Files.writeString(proc.resolve("log"), "");
        Path ini = Files.writeString(proc.resolve("ini"), "[Logging]\nLogFile=" + log);
        process(17, 1, "xrdp-sesman", 100, "xrdp-sesman", "--config", ini.toString());
        source.observe();
        Files.writeString(log, "[INFO ] Starting user requested window manager on display 10: openbox\n");
        assertThat(source.observe().get(0).display().orElseThrow().alternateShell())
                .contains("openbox");

        process(65, 64, "usher-session", 81_340);
        assertThat(source.observe().get(0).display().orElseThrow().alternateShell())
                .isEmpty();
    }

    @Test
    void theNameOfASocketAddsNoLineToTheOutputOfSs() throws Exception {
        assumeTrue(
                Stream.of("/usr/bin/ss", "/usr/sbin/ss").map(Path::of).anyMatch(Files::exists), "ss is not installed");
        for (String folder : List.of("plain", "a\nforged")) {
            Path path = Files.createDirectory(proc.resolve(folder)).resolve("xrdp_display_99");
            try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                            .bind(UnixDomainSocketAddress.of(path));
                    SocketChannel client = SocketChannel.open(server.getLocalAddress());
                    SocketChannel accepted = server.accept()) {
                assertThat(accepted.getLocalAddress()).isEqualTo(client.getRemoteAddress());
                assertThat(DisplaySockets.runSs().contains(path.toString())).isEqualTo(folder.equals("plain"));
            }
        }
    }
}
