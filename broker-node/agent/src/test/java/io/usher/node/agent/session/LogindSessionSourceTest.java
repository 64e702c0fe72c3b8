package io.usher.node.agent.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Multimap;
import io.usher.core.model.host.ObservedState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Talks to a program that prints what the loginctl of systemd 252 prints, and writes down what it was told. Like that
 * one, it takes what follows each {@code --property=} for one name, and leaves out what it does not know.
 */
class LogindSessionSourceTest {
    private static final String SESSIONS = """
              3 1001 alice       pts/0
              5 1002 bob   seat0 tty2
              7 1003 carol seat0 tty3
             c1  112 gdm   seat0 tty1
              8 1004 dave        pts/4
            """;
    private static final String PROPERTIES = """
            Id=3
            Name=alice
            TimestampMonotonic=60000000
            TTY=pts/0
            RemoteHost=192.0.2.7
            Class=user
            State=active
            IdleHint=yes

            Id=5
            Name=bob
            TimestampMonotonic=61000000
            Seat=seat0
            TTY=tty2
            Display=
            Class=user
            State=active
            IdleHint=no

            Id=7
            Name=carol
            TimestampMonotonic=62000000
            Seat=seat0
            TTY=tty3
            Class=user
            State=online
            IdleHint=no

            Id=c1
            Name=gdm
            TimestampMonotonic=10000000
            Seat=seat0
            TTY=tty1
            Class=greeter
            State=online
            IdleHint=no

            Id=8
            Name=dave
            TimestampMonotonic=63000000
            TTY=pts/4
            Class=user
            State=closing
            IdleHint=no
            """;

    private final Multimap<String, Integer> detached = HashMultimap.create();

    @TempDir
    private Path machine;

    private Path outputFile = Path.of("");
    private LogindSessionSource source = new LogindSessionSource(() -> Duration.ZERO);

    @BeforeEach
    void setUpTheMachine() throws IOException {
        outputFile = machine.resolve("told");
        Files.createFile(outputFile);
        Files.createDirectory(machine.resolve("pts"));
        Files.createFile(machine.resolve("pts/0"));
        Path loginctl = machine.resolve("loginctl");
        Files.writeString(loginctl, """
                #!/bin/sh
                case "$1" in
                list-sessions) cat "%1$s/sessions" ;;
                show-session)
                    asked='^$'
                    for argument; do
                        case "$argument" in
                        --property=*) asked="$asked|^${argument#--property=}=" ;;
                        esac
                    done
                    sed -nE "/$asked/p" "%1$s/properties" ;;
                *) echo "$@" >> "%1$s/told" ;;
                esac
                """.formatted(machine));
        Files.setPosixFilePermissions(loginctl, PosixFilePermissions.fromString("rwx------"));
        knows(SESSIONS, PROPERTIES);
        source = new LogindSessionSource(
                loginctl.toString(), () -> Duration.ofMinutes(15), new TerminalMessages(machine), () -> detached);
    }

    @Test
    void seesTheSessionsOfUsersThatAreNotClosing() throws Exception {
        List<ObservedSession> sessions = source.observe();

        assertThat(sessions)
                .extracting(ObservedSession::key)
                .containsExactly("logind-3-60000000", "logind-5-61000000", "logind-7-62000000");
        assertThat(sessions).extracting(session -> session.user().value()).containsExactly("alice", "bob", "carol");
        assertThat(sessions)
                .extracting(ObservedSession::state)
                .containsExactly(ObservedState.IDLE, ObservedState.ACTIVE, ObservedState.DISCONNECTED);
        assertThat(sessions.get(0).clientAddress()).contains("192.0.2.7");
        assertThat(sessions.get(1).clientAddress()).isEmpty();
        assertThat(Duration.between(sessions.get(0).started(), sessions.get(2).started()))
                .isBetween(Duration.ofMillis(1900), Duration.ofMillis(2100));
    }

    @Test
    void seesWhetherAClientIsConnectedToASessionOfXrdp() throws Exception {
        knows("c4 1001 alice\n", "Id=c4\nName=alice\nTimestampMonotonic=1\nDisplay=:10\nClass=user\nState=active\n");
        assertThat(source.observe()).extracting(ObservedSession::state).containsExactly(ObservedState.ACTIVE);

        detached.put("alice", 10);
        assertThat(source.observe()).extracting(ObservedSession::state).containsExactly(ObservedState.DISCONNECTED);

        detached.clear();
        detached.put("mallory", 10);
        assertThat(source.observe()).extracting(ObservedSession::state).containsExactly(ObservedState.ACTIVE);
    }

    @Test
    void seesNobodyWhereNobodyLoggedOn() throws Exception {
        knows("\n", "EnableWallMessages=no\n");

        assertThat(source.observe()).isEmpty();
    }

    @Test
    void endsSessionsAndLeavesOnesAloneThatHaveTheIdOfAnEarlierOne() throws Exception {
        source.end("logind-3-60000000");
        source.reset("logind-5-61000000");
        source.end("logind-7-1");

        assertThat(Files.readAllLines(outputFile))
                .containsExactly("terminate-session 3", "kill-session --signal=SIGKILL 5");
    }

    @Test
    void writesMessagesToTheTerminalOfASession() throws Exception {
        source.message("logind-3-60000000", new UserMessage("Tonight", "no %s\u001b[2J service"));

        assertThat(machine.resolve("pts/0")).hasContent("\r\n\u0007Tonight: no %s [2J service\r\n");
    }

    @Test
    void makesNoFileInPlaceOfATerminalThatIsGone() throws Exception {
        Files.delete(machine.resolve("pts/0"));

        assertKind(
                () -> source.message("logind-3-60000000", new UserMessage("", "hello")),
                SessionSourceException.Kind.FAILED);
        assertThat(machine.resolve("pts/0")).doesNotExist();
    }

    @Test
    void saysThatItCannotTakeClientsAway() {
        assertKind(() -> source.disconnect("logind-3-60000000"), SessionSourceException.Kind.UNSUPPORTED);
    }

    @Test
    void givesNoListRatherThanHalfAList() throws Exception {
        knows(SESSIONS, PROPERTIES.replace("TimestampMonotonic=62000000\n", ""));

        assertKind(() -> source.observe(), SessionSourceException.Kind.MALFORMED);
    }

    private void knows(String sessions, String properties) throws IOException {
        Files.writeString(machine.resolve("sessions"), sessions);
        Files.writeString(machine.resolve("properties"), properties);
    }

    private static void assertKind(ThrowingCallable call, SessionSourceException.Kind kind) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        SessionSourceException.class, e -> assertThat(e.kind()).isEqualTo(kind));
    }
}
