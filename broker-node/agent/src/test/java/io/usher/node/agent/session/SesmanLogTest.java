package io.usher.node.agent.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SesmanLogTest {
    private static final String TAKEN = "[INFO ] ++ created session (access granted): username ";
    private static final String FULL = "[ERROR] max concurrent session limit exceeded. login for user ";

    @TempDir
    private Path directory;

    private final SesmanLog log = new SesmanLog();
    private Duration now = Duration.ZERO;

    @BeforeEach
    void beginWithAnOldLog() throws IOException {
        says(TAKEN + "old, ip 127.0.0.1:40000");
        assertThat(log.unserved()).isEmpty();
    }

    @Test
    void tellsWhoGotNoDesktopWithTheRightPassword() throws IOException {
        assertThat(says(TAKEN + "bob smith, ip 127.0.0.1:40000")).containsExactly("bob smith");
        assertThat(says("[INFO ] Access permitted for user: eve")).containsExactlyInAnyOrder("bob smith", "eve");
        assertThat(log.unserved()).containsEntry("eve", now);
    }

    @Test
    void tellsWhoWasDeniedAndWhoGetsNoXServer() throws IOException {
        says("[INFO ] AUTHFAIL: user=bob smith ip=::1 time=1798000000");
        says("[INFO ] Access denied for user eve by your system admin");
        assertThat(log.denied()).containsOnlyKeys("bob smith", "eve");

        says("[INFO ] Access permitted for user: eve");
        says("[ERROR] X server failed to start");
        assertThat(log.denied()).containsOnlyKeys("bob smith");
        assertThat(log.failed()).containsOnlyKeys("eve");
    }

    @Test
    void forgetsThemWhenDesktopsStart() throws IOException {
        says(TAKEN + "bob, ip 127.0.0.1:40000");
        assertThat(says("[INFO ] Starting the default window manager on display 10: /etc/xrdp/startwm.sh"))
                .isEmpty();
        says("[INFO ] Access permitted for user: bob");
        assertThat(says("[INFO ] Starting window manager for display :10")).isEmpty();
        says("[INFO ] Access permitted for user: bob");
        assertThat(says("[INFO ] ++ reconnected session: username bob, display :10.0, session_pid 7, ip ::1"))
                .isEmpty();
    }

    @Test
    void remembersWhoCameToAFullHostThoughOthersGetDesktops() throws IOException {
        says(TAKEN + "bob, ip 127.0.0.1:40000");
        says(FULL + "bob denied");
        assertThat(says("[INFO ] Starting window manager on display 10 from user home directory: /home/eve/startwm.sh"))
                .containsExactly("bob");
    }

    @Test
    void blamesNoHostForWrongPasswordsWhateverUsersType() throws IOException {
        assertThat(says("[INFO ] AUTHFAIL: user=bob ip=::ffff:127.0.0.1 time=1798000000"))
                .isEmpty();
        assertThat(says("[INFO ] AUTHFAIL: user=" + TAKEN + "bob, ip 1 ip=::1 time=1798000000"))
                .isEmpty();
    }

    @Test
    void readsALogThatWasBegunAnewAndLinesThatComeInHalves() throws IOException {
        Files.writeString(file(), "");
        assertThat(says(TAKEN + "bob")).containsExactly("bob");

        Files.writeString(file(), "[20261223-06:13:10] [INFO ] Access permitted", StandardOpenOption.APPEND);
        log.read(file(), now);
        Files.writeString(file(), " for user: jürgen\n", StandardOpenOption.APPEND);
        log.read(file(), now);
        assertThat(log.unserved()).containsOnlyKeys("bob", "jürgen");
    }

    @Test
    void findsTheProgramThatAClientNamedUntilTheDisplayIsUsedAgain() throws IOException {
        says("[INFO ] Starting user requested window manager on display 10: xterm");
        says(
                "[INFO ] Starting user requested window manager on display 11 with embedded arguments using a shell: a: b");
        says("[INFO ] Starting the default window manager on display 12: /etc/xrdp/startwm.sh");
        assertThat(log.alternateShell(10)).contains("xterm");
        assertThat(log.alternateShell(11)).contains("a: b");
        assertThat(log.alternateShell(12)).isEmpty();

        says("[INFO ] Starting X server on display 10: /usr/lib/xorg/Xorg :10 -auth .Xauthority");
        assertThat(log.alternateShell(10)).isEmpty();
    }

    /** The messages are those in the source of xrdp 0.10.1. */
    @Test
    void readsTheWordsOfXrdp010() throws IOException {
        says("[INFO ] Access permitted for user: bob");
        assertThat(says("[INFO ] Received request from xrdp to create a session for user bob"))
                .as("a full host logs nothing more")
                .containsExactly("bob");
        assertThat(says("[INFO ] Using the default window manager on display 10: /etc/xrdp/startwm.sh"))
                .isEmpty();

        says("[INFO ] Access permitted for user: eve");
        assertThat(says("[INFO ] Using window manager on display 11 from user home directory: /home/eve/startwm.sh"))
                .isEmpty();

        says("[INFO ] Using user requested window manager on display 12: xterm");
        says("[INFO ] Using user requested window manager on display 13 with embedded arguments using a shell: a b");
        assertThat(log.alternateShell(12)).contains("xterm");
        assertThat(log.alternateShell(13)).contains("a b");
    }

    @Test
    void saysNothingWithoutALog() {
        log.read(directory.resolve("none.log"), now);

        assertThat(log.unserved()).isEqualTo(Map.of());
    }

    @Test
    void remembersAnAcceptedPasswordWhenSomebodyElseFailsUnderThatName() throws IOException {
        says(TAKEN + "bob, ip 127.0.0.1:40000");
        says("[INFO ] ++ reconnected session: username eve, display :10.0, session_pid 7, ip ::1");
        says("[INFO ] AUTHFAIL: user=bob ip=::1 time=1798000000");
        assertThat(log.accepted()).containsOnlyKeys("bob", "eve");
    }

    private Set<String> says(String message) throws IOException {
        now = now.plusSeconds(1);
        String line = "[20261223-06:13:10] " + message + "\n";
        Files.writeString(file(), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        log.read(file(), now);
        return log.unserved().keySet();
    }

    private Path file() {
        return directory.resolve("xrdp-sesman.log");
    }
}
