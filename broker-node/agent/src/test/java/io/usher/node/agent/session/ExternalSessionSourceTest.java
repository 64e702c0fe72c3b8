package io.usher.node.agent.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExternalSessionSourceTest {
    private static final String ALICE = "{\"key\":\"7\",\"user\":\"alice\",\"state\":\"active\"}";

    @TempDir
    private Path directory;

    @Test
    void readsOneSessionALine() throws Exception {
        assertThat(printing("""
                                {"key":"8","user":"bob","state":"disconnected"}

                                {"key":"7","user":"alice","state":"active","client_address":"192.0.2.7","started":"2026-01-02T03:04:05Z"}
                                """).observe())
                .containsExactly(
                        new ObservedSession(
                                "7",
                                new UserName("alice"),
                                ObservedState.ACTIVE,
                                Optional.of("192.0.2.7"),
                                Instant.parse("2026-01-02T03:04:05Z")),
                        new ObservedSession(
                                "8", new UserName("bob"), ObservedState.DISCONNECTED, Optional.empty(), Instant.EPOCH));
    }

    @Test
    void takesNoOutputAsNoSessions() throws Exception {
        assertThat(printing("").observe()).isEmpty();
    }

    /** What the program prints goes to a device that is always full, and the program does not care. */
    @Test
    void doesNotTakeAFullDiskForNoSessions() throws IOException {
        ExternalSessionSource source = running("""
                printed=$(readlink /proc/$$/fd/1)
                ln -sf /dev/full "$printed"
                echo '%s' > "$printed"
                exit 0
                """.formatted(ALICE));

        assertFails(source, SessionSourceException.Kind.UNAVAILABLE);
        assertThatThrownBy(source::observe).hasMessageContaining("No space left on device");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "no json",
                "[]",
                "null",
                "{\"key\":\"7\",\"user\":\"alice\"}",
                "{\"key\":\"7\",\"user\":\"alice\",\"state\":\"asleep\"}",
                "{\"key\":\"\",\"user\":\"alice\",\"state\":\"active\"}",
                "{\"key\":\"7\\t\",\"user\":\"alice\",\"state\":\"active\"}",
                "{\"key\":\"7\\ud800\",\"user\":\"alice\",\"state\":\"active\"}",
                "{\"key\":\"7\",\"user\":\"\",\"state\":\"active\"}",
                "{\"key\":\"7\",\"user\":\"alice\",\"state\":\"active\",\"colour\":\"red\"}",
                "{\"key\":\"7\",\"user\":\"alice\",\"state\":\"active\",\"started\":\"yesterday\"}",
                "{\"key\":\"7\",\"user\":\"alice\",\"user\":\"bob\",\"state\":\"active\"}",
                ALICE + ALICE,
                ALICE + "\n" + ALICE,
            })
    void refusesTheWholeListForOneBadLine(String output) throws IOException {
        assertFails(printing(output), SessionSourceException.Kind.MALFORMED);
    }

    @Test
    void saysWhichLineIsBad() throws IOException {
        ExternalSessionSource source = printing(ALICE + "\nno json\n");

        assertThatThrownBy(source::observe).hasMessageContaining("line 2");
    }

    @Test
    void refusesAListInAnotherEncodingRatherThanToGuessNames() throws IOException {
        Path file = Files.writeString(
                directory.resolve("latin1"),
                ALICE + "\n" + ALICE.replace("alice", "müller"),
                StandardCharsets.ISO_8859_1);
        ExternalSessionSource source = running("cat " + file);

        assertFails(source, SessionSourceException.Kind.MALFORMED);
        assertThatThrownBy(source::observe).hasMessageContaining("line 2: the text is not valid UTF-8");
    }

    @Test
    void readsAListThatWasPrintedOnWindows() throws Exception {
        Path file = Files.writeString(
                directory.resolve("utf16"),
                "\uFEFF" + ALICE.replace("alice", "müller") + "\r\n",
                StandardCharsets.UTF_16LE);

        assertThat(running("cat " + file).observe())
                .extracting(session -> session.user().value())
                .containsExactly("müller");
    }

    @Test
    void reportsAProgramThatFailsWithWhatItSaid() throws IOException {
        ExternalSessionSource source = running("echo the display is gone >&2; exit 3");

        assertFails(source, SessionSourceException.Kind.FAILED);
        assertThatThrownBy(source::observe).hasMessageContaining("found 3: the display is gone");
        assertThatThrownBy(() -> source.end("7")).hasMessageContaining("found 3: the display is gone");
    }

    @Test
    void stopsAProgramThatHangsOrNeverEndsToTalk() throws IOException {
        assertFails(hanging("sleep 60"), SessionSourceException.Kind.TIMEOUT);
        assertFails(hanging("exec >&-; sleep 60"), SessionSourceException.Kind.TIMEOUT);
        assertFails(running("yes '{}'"), SessionSourceException.Kind.TOO_LARGE);
    }

    @Test
    void readsAWholeListWhoseProgramLeavesSomethingRunning() throws Exception {
        String moreThanAPipeHolds = IntStream.range(0, 4000)
                .mapToObj(key -> ALICE.replace("7", Integer.toString(key)))
                .collect(Collectors.joining("\n"));
        Path list = Files.writeString(directory.resolve("list"), moreThanAPipeHolds);

        ExternalSessionSource source = running("while [ -e " + list + " ]; do sleep 0.1; done &\ncat " + list);

        assertThat(source.observe()).hasSize(4000);
    }

    @Test
    void leavesAloneWhatAProgramStarted() throws Exception {
        Path open = Files.createFile(directory.resolve("open"));
        Path window = Files.createFile(directory.resolve("window"));
        ExternalSessionSource source = running("""
                {
                    while [ -e %s ]; do sleep 0.1; done
                    echo a warning >&2
                    echo the answer
                    rm %s
                } &
                """.formatted(open, window));

        source.end("7");

        assertThat(window).exists();
        Files.delete(open);
        await().until(() -> Files.notExists(window));
    }

    @Test
    void reportsAProgramThatIsNotThere() {
        List<String> missing = List.of(directory.resolve("missing").toString(), "{key}");

        assertFails(source(missing), SessionSourceException.Kind.UNAVAILABLE);
    }

    @Test
    void handsTheKeyOverAsOneArgumentWhateverIsInIt() throws Exception {
        Path note = directory.resolve("note");
        Path program = program("printf '%s' \"$1\" > " + note);
        ExternalSessionSource source = source(List.of(program.toString(), "{key}"));

        source.end("7; $(reboot) {key}");

        assertThat(Files.readString(note)).isEqualTo("7; $(reboot) {key}");
        source.disconnect("8");
        assertThat(Files.readString(note)).isEqualTo("8");
    }

    @Test
    void readsWhetherAUserIsIdleAndWhetherApplicationsAreOpen() throws Exception {
        assertThat(printing("{\"key\":\"7\",\"user\":\"alice\",\"state\":\"idle\",\"unused\":true}")
                        .observe())
                .containsExactly(new ObservedSession(
                        "7",
                        new UserName("alice"),
                        ObservedState.IDLE,
                        Optional.empty(),
                        Instant.EPOCH,
                        true,
                        Optional.empty()));
    }

    @Test
    void handsAMessageOverWhateverIsInItAndEndsByForce() throws Exception {
        Path note = directory.resolve("note");
        List<String> program = List.of(program("printf '%s|' \"$@\" > " + note).toString(), "{key}");
        List<String> telling = List.of(program.get(0), "{key}", "{title}", "{text}");
        ExternalSessionSource source = new ExternalSessionSource(
                new ExternalSessionSource.Commands(program, program, program, program, telling),
                Duration.ofSeconds(30));

        source.message("7", new UserMessage("", "$(reboot) {key}"));
        assertThat(Files.readString(note)).isEqualTo("7||$(reboot) {key}|");
        source.reset("8");
        assertThat(Files.readString(note)).isEqualTo("8|");
    }

    @Test
    void saysWhatItWasNotSetUpFor() {
        ExternalSessionSource source = source(List.of("/bin/true", "{key}"));

        assertThatThrownBy(() -> source.message("7", new UserMessage("", "hello")))
                .hasMessageContaining("commands.message is not set");
        assertThatThrownBy(() -> source.reset("7")).hasMessageContaining("commands.reset is not set");
        assertThatThrownBy(source::reboot).hasMessageContaining("reboot the host");
    }

    @Test
    void refusesACommandThatDoesNotNameTheSession() {
        assertThatThrownBy(() -> new ExternalSessionSource.Commands(List.of("a"), List.of("b"), List.of("c", "{key}")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'end'");
    }

    private void assertFails(ExternalSessionSource source, SessionSourceException.Kind kind) {
        assertThatThrownBy(source::observe)
                .isInstanceOfSatisfying(
                        SessionSourceException.class, e -> assertThat(e.kind()).isEqualTo(kind));
    }

    private ExternalSessionSource printing(String output) throws IOException {
        Path file = Files.writeString(directory.resolve("output"), output);
        return running("cat " + file);
    }

    private ExternalSessionSource running(String script) throws IOException {
        return source(List.of(program(script).toString(), "{key}"));
    }

    private ExternalSessionSource hanging(String script) throws IOException {
        return source(List.of(program(script).toString(), "{key}"), Duration.ofMillis(400));
    }

    private static ExternalSessionSource source(List<String> command) {
        return source(command, Duration.ofSeconds(30));
    }

    private static ExternalSessionSource source(List<String> command, Duration limit) {
        return new ExternalSessionSource(new ExternalSessionSource.Commands(command, command, command), limit);
    }

    private Path program(String script) throws IOException {
        Path program = Files.writeString(directory.resolve("program"), "#!/bin/sh\n" + script + "\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        return program;
    }
}
