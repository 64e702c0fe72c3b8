package io.usher.node.agent.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.usher.core.model.host.ObservedState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Works on a file of utmp that utmpdump made, and on processes written as /proc shows them. */
class UtmpSessionSourceTest {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss',000000+00:00'").withZone(ZoneOffset.UTC);

    @TempDir
    private Path machine;

    private final Instant logon = Instant.now().minus(Duration.ofHours(1)).truncatedTo(ChronoUnit.SECONDS);
    private Map<String, String> owners = Map.of();
    private final List<String> signals = new ArrayList<>();
    private Instant boot = logon.minus(Duration.ofHours(4));
    private UtmpSessionSource source = new UtmpSessionSource(this::sinceBoot);

    /** Newer releases of util-linux may come without it; an agent there takes another source. */
    @BeforeAll
    static void findUtmpdump() {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "utmpdump"))),
                "unsupported here: util-linux has no utmpdump");
    }

    @BeforeEach
    void setUpTheMachine() throws Exception {
        Files.createDirectories(machine.resolve("dev/pts"));
        terminal("pts/0", Instant.now());
        terminal("pts/1", Instant.now().minus(Duration.ofMinutes(31)));
        process(100, logon.minusSeconds(1));
        process(101, logon.minusSeconds(60));
        // The number of a process that died without a word, given to another one since.
        process(103, logon.plusSeconds(600));
        records(
                new Entry(2, 0, "reboot", "~", "6.1.0").since(logon.minusSeconds(9000)),
                new Entry(7, 100, "alice", "pts/0", "192.0.2.7").since(logon),
                new Entry(7, 101, "bob", "pts/1", "").since(logon),
                new Entry(7, 102, "carol", "pts/2", "").since(logon),
                new Entry(7, 103, "dave", "pts/3", "").since(logon),
                new Entry(8, 104, "", "pts/4", "").since(logon));
        source = new UtmpSessionSource(
                new UtmpSessionSource.Places(
                        machine.resolve("utmp"),
                        machine.resolve("proc"),
                        machine.resolve("dev"),
                        path -> owners.getOrDefault(machine.relativize(path).toString(), "root")),
                recorded(),
                this::sinceBoot);
    }

    @Test
    void seesLogonsWhoseProcessStillRuns() throws Exception {
        List<ObservedSession> sessions = source.observe();

        assertThat(sessions).extracting(session -> session.user().value()).containsExactly("alice", "bob");
        assertThat(sessions)
                .extracting(ObservedSession::state)
                .containsExactly(ObservedState.ACTIVE, ObservedState.IDLE);
        assertThat(sessions.get(0).key()).isEqualTo("utmp-pts-0-100-" + logon.getEpochSecond());
        assertThat(sessions.get(0).clientAddress()).contains("192.0.2.7");
        assertThat(sessions.get(1).clientAddress()).isEmpty();
        assertThat(sessions.get(0).started()).isEqualTo(logon);
    }

    @Test
    void keepsLogonsWhenTheClockIsSetForward() throws Exception {
        List<ObservedSession> before = source.observe();

        // By a clock that was set forward, the machine seems to have started later, and with it every process.
        boot = boot.plusSeconds(600);

        assertThat(source.observe()).isEqualTo(before).hasSize(2);
        process(100, logon.plusSeconds(1200));
        assertThat(source.observe()).containsExactly(before.get(1));
    }

    @Test
    void endsALogonThroughItsProcess() throws Exception {
        List<ObservedSession> sessions = source.observe();

        source.end(sessions.get(0).key());
        source.reset(sessions.get(1).key());
        source.end("utmp-pts-3-103-" + logon.getEpochSecond());
        source.end("utmp-pts-0-100-5");

        assertThat(signals).containsExactly("TERM 100", "KILL 101");
    }

    @Test
    void killsAProcessThatPassesOverTheWishToEnd() throws Exception {
        String key = source.observe().get(0).key();

        source.end(key);
        boot = boot.minusSeconds(9);
        source.end(key);
        boot = boot.minusSeconds(1);
        source.end(key);

        assertThat(signals).containsExactly("TERM 100", "TERM 100", "KILL 100");
    }

    @Test
    void keepsLogonsWhenTheClockWasSetForwardBeforeTheAgentStarted() throws Exception {
        terminal("pts/3", Instant.now());
        terminal("pts/5", Instant.now());
        process(105, logon);
        Files.writeString(machine.resolve("proc/105/cmdline"), "sshd: erin [priv]\0");
        records(
                new Entry(7, 100, "alice", "pts/0", "").since(logon),
                new Entry(7, 101, "bob", "pts/1", "").since(logon),
                new Entry(7, 103, "dave", "pts/3", "").since(logon),
                new Entry(7, 105, "erin", "pts/5", "").since(logon));
        // Another window of dave's took the terminal, and a service the number of his process.
        owners = Map.of("dev/pts/0", "alice", "proc/100", "alice", "dev/pts/3", "dave", "dev/pts/5", "erin");

        boot = boot.plusSeconds(600);

        assertThat(source.observe())
                .extracting(session -> session.user().value())
                .containsExactly("alice", "erin");
    }

    @Test
    void writesMessagesToTheTerminal() throws Exception {
        source.message(source.observe().get(0).key(), new UserMessage("", "going down at ten"));

        assertThat(machine.resolve("dev/pts/0")).hasContent("\r\n\u0007going down at ten\r\n");
    }

    @Test
    void saysThatItCannotTakeClientsAway() {
        assertThatThrownBy(() -> source.disconnect("utmp-pts-0-100-5"))
                .isInstanceOfSatisfying(
                        SessionSourceException.class,
                        e -> assertThat(e.kind()).isEqualTo(SessionSourceException.Kind.UNSUPPORTED));
    }

    @Test
    void givesNoListWhenThereAreNoRecords() throws Exception {
        Files.delete(machine.resolve("utmp"));

        assertThatThrownBy(() -> source.observe()).isInstanceOf(SessionSourceException.class);
    }

    @Test
    void refusesWhatIsNoRecord() {
        assertThatThrownBy(() -> UtmpRecord.parse("[7] [100] [ts/0] [alice]"))
                .isInstanceOf(SessionSourceException.class)
                .hasMessageContaining("[ts/0] [alice]");
    }

    private Duration sinceBoot() {
        return Duration.between(boot, Instant.now());
    }

    private void terminal(String name, Instant touched) throws IOException {
        Path terminal = machine.resolve("dev").resolve(name);
        Files.createFile(terminal);
        Files.setAttribute(terminal, "lastAccessTime", FileTime.from(touched));
    }

    private void process(int pid, Instant started) throws IOException {
        Path directory = Files.createDirectories(machine.resolve("proc").resolve(Integer.toString(pid)));
        long ticks = Duration.between(boot, started).toMillis() / 10;
        Files.writeString(
                directory.resolve("stat"),
                pid + " (sshd) S 1 1 1 0 -1 4194304 0 0 0 0 0 0 0 0 20 0 1 0 " + ticks + " 1 1\n");
        Files.writeString(directory.resolve("cmdline"), "sshd\0");
    }

    private void records(String... records) throws Exception {
        Path text = Files.writeString(machine.resolve("records"), String.join("\n", records) + "\n");
        Process made = new ProcessBuilder("utmpdump", "--reverse", text.toString())
                .redirectOutput(machine.resolve("utmp").toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(made.waitFor()).isZero();
    }

    private record Entry(int kind, int pid, String user, String line, String host) {

        /** As utmpdump writes and reads it. */
        String since(Instant moment) {
            String id = line.substring(Math.max(0, line.length() - 4));
            return "[%d] [%05d] [%-4s] [%-8s] [%-12s] [%-20s] [%-15s] [%s]"
                    .formatted(kind, pid, id, user, line, host, "0.0.0.0", TIME.format(moment));
        }
    }

    private ProcessSignals recorded() {
        return new ProcessSignals() {
            @Override
            public boolean terminate(long pid) {
                return signals.add("TERM " + pid);
            }

            @Override
            public boolean kill(long pid) {
                return signals.add("KILL " + pid);
            }
        };
    }
}
