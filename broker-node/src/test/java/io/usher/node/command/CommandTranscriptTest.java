package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.CreateSignIn;
import io.usher.core.command.ReportLogon;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Terminal;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.option.RepeatableCommand;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.command.CommandTranscript.Step;
import io.usher.node.command.local.Backups;
import io.usher.node.command.local.ProcessStarters;
import io.usher.node.config.DurationText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * What every command prints, in {@code src/test/resources/cli}. With {@code -Dusher.transcripts=rewrite} the files are
 * written anew instead of being compared: read the difference before it is committed.
 */
class CommandTranscriptTest {

    private static final String FOLDER = "/example";

    @TempDir
    private Path folder;

    private Terminal terminal = new Run.NoTerminal();

    static List<CommandTranscript> transcripts() throws IOException {
        return CommandTranscript.all();
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void printsWhatIsWritten(CommandTranscript transcript) throws IOException {
        List<String> found = new ArrayList<>();
        try (SampleBroker broker = brokerFor(transcript)) {
            for (Step step : transcript.steps()) {
                found.addAll(step.lines());
                found.addAll(carryOut(step, broker));
            }
        }
        found.remove(found.size() - 1);
        if (System.getProperty("usher.transcripts", "compare").equals("rewrite")) {
            assertThat(System.getenv("CI"))
                    .as("a build that rewrites what it compares with proves nothing")
                    .isNull();
            Files.write(transcript.file(), found);
        } else {
            assertThat(found).isEqualTo(Files.readAllLines(transcript.file()));
        }
    }

    /** All but 'usher assign', whose whole output is for people already. */
    static List<CommandTranscript> transcriptsOfChanges() {
        return leaves().stream()
                .filter(leaf -> leaf.getCommandSpec().userObject() instanceof RepeatableCommand)
                .map(leaf -> String.join("-", path(leaf)))
                .filter(name -> !name.equals("assign"))
                .map(name -> CommandTranscript.read(CommandTranscript.FOLDER.resolve(name + ".txt")))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("transcriptsOfChanges")
    void everyChangeIsSummarizedOnATerminal(CommandTranscript transcript) throws IOException {
        terminal = new ChangeSummaryTest.ConfirmingTerminal();
        String command = "usher " + transcript.toString().replace(".txt", "").replace('-', ' ') + " ";
        List<String> found = new ArrayList<>();
        try (SampleBroker broker = brokerFor(transcript)) {
            for (Step step : transcript.steps()) {
                // As a person types it: without a format for programs.
                String typed = step.lines().get(0).replaceAll(" -o (name|json|yaml)", "");
                List<String> lines = carryOut(step.writesFile() ? step : new Step(List.of(typed)), broker);
                if ((step.typed().replace('-', ' ') + " ").startsWith(command)) {
                    found.addAll(lines);
                }
            }
        }

        assertThat(found).anyMatch(line -> line.matches("  ([A-Z][a-z]+ed|Set|Reset) .+\\."));
    }

    private static SampleBroker brokerFor(CommandTranscript transcript) throws IOException {
        boolean upgrades = transcript.toString().equals("site-upgrade.txt");
        return new SampleBroker(upgrades ? FeatureLevel.FLOOR : FeatureLevel.highest());
    }

    private List<String> carryOut(Step step, SampleBroker broker) throws IOException {
        List<String> words = CommandTranscript.words(step.typed());
        if (words.isEmpty()) {
            return List.of();
        }
        if (step.writesFile()) {
            Files.createDirectories(real(words.get(2)).getParent());
            Files.write(real(words.get(2)), step.content());
            return List.of("");
        }
        if (words.get(0).equals("sleep")) {
            broker.sleep(DurationText.parse(words.get(1)));
            return List.of("");
        }
        if (words.get(0).equals("register-gateways")) {
            SampleGateways.register(broker);
            return List.of("");
        }
        if (words.get(0).equals("sign-in")) {
            UserName user = new UserName(words.get(1));
            broker.commit(new CreateSignIn(
                    "a".repeat(64),
                    new SignInClaims(user, List.of(), SignInMethod.DIRECTORY, "", List.of(), List.of())));
            return List.of("");
        }
        if (words.get(0).equals("report-unreachable")) {
            var session = broker.view().sessionsOn(new HostId(words.get(1))).get(0);
            broker.commit(new ReportLogon(
                    session.id(), session.grant().fence(), LogonOutcome.UNREACHABLE, "timed out", Optional.empty()));
            return List.of("");
        }
        if (words.get(0).equals("boot-clones")) {
            SamplePower.bootClones(broker);
            return List.of("");
        }
        if (words.get(0).equals("call-drivers")) {
            SamplePower.callDrivers(broker, words.stream().skip(1).findFirst());
            return List.of("");
        }
        int end = words.contains(">") ? words.indexOf(">") : words.size();
        Run run = words.contains("^C")
                ? interrupted(() -> run(broker, words.subList(1, words.indexOf("^C"))))
                : run(broker, words.subList(1, end));
        if (end < words.size()) {
            Files.writeString(real(words.get(end + 1)), run.out());
        }
        List<String> lines = new ArrayList<>();
        steady(end < words.size() ? "" : run.out(), broker).forEach(line -> lines.add(("  " + line).stripTrailing()));
        steady(run.err(), broker).forEach(line -> lines.add(("! " + line).stripTrailing()));
        if (run.code() != ExitCode.DONE) {
            lines.add("exit " + run.exit() + " " + run.code());
        }
        lines.add("");
        return List.copyOf(lines);
    }

    private Run run(SampleBroker broker, List<String> words) {
        ProcessStarters starters =
                new ProcessStarters(configs -> {}, config -> {}, config -> {}, Backups.ofThisBuild());
        CommandEnvironment surroundings = new CommandEnvironment(
                Map.of("USHER_SERVER", broker.address()), Clock.fixed(broker.now(), ZoneOffset.UTC), terminal);
        return Run.in(
                surroundings,
                starters,
                words.stream()
                        .map(word -> word.replace(FOLDER, folder.toString()))
                        .toArray(String[]::new));
    }

    /** Interrupts it once it has told all there is and pauses. */
    private static Run interrupted(Supplier<Run> running) {
        CompletableFuture<Run> ended = new CompletableFuture<>();
        Thread thread = new Thread(() -> ended.complete(running.get()));
        thread.start();
        while (Arrays.stream(thread.getStackTrace())
                .noneMatch(frame -> frame.getMethodName().equals("pause"))) {
            Thread.onSpinWait();
        }
        thread.interrupt();
        return ended.join();
    }

    private Path real(String name) {
        return Path.of(name.replace(FOLDER, folder.toString()));
    }

    /** Without what is different each time. */
    private List<String> steady(String text, SampleBroker broker) {
        return text.replace(folder.toString(), FOLDER)
                .replaceAll(broker.address() + "|" + broker.neighbours(), "127.0.0.1:40000")
                .replaceAll("expose_authtok .*/", "expose_authtok /usr/lib/usher/lib/")
                .replaceAll("=/\\S+/session/usher-session", "=/usr/lib/usher/lib/session/usher-session")
                .replaceAll("[0-9a-f]{64}", "(digest)")
                .replaceAll("[A-Za-z0-9+/]{43}=", "(digest)")
                .replaceAll("usher_signin_[A-Za-z0-9_-]{43}", "(token)")
                .replaceAll("#enroll=[A-Za-z0-9_-]{43}", "#enroll=(secret)")
                .replaceAll("usher_[A-Za-z0-9_-]{100,}", "(join token)")
                .replaceAll("[A-Za-z0-9_-]{120,}", "(ticket)")
                .lines()
                .toList();
    }

    @Test
    void everyCommandHasATranscript() throws IOException {
        Set<String> files =
                transcripts().stream().map(CommandTranscript::toString).collect(Collectors.toCollection(TreeSet::new));

        assertThat(files)
                .containsExactlyInAnyOrderElementsOf(leaves().stream()
                        .map(leaf -> String.join("-", path(leaf)) + ".txt")
                        .toList());
    }

    @Test
    void everyTranscriptShowsATableAnotherFormatAndAFailure() {
        for (CommandLine leaf : leaves()) {
            CommandTranscript transcript =
                    CommandTranscript.read(CommandTranscript.FOLDER.resolve(String.join("-", path(leaf)) + ".txt"));
            List<List<String>> runs = transcript.runs().stream()
                    .filter(run -> run.size() >= path(leaf).size()
                            && run.subList(0, path(leaf).size()).equals(path(leaf)))
                    .toList();
            assertThat(runs).as(transcript + " runs it").isNotEmpty();
            assertThat(read(transcript)).as(transcript + " shows a failure").contains("\nexit ");
            if (leaf.getCommandSpec().userObject() instanceof ClientCommand command) {
                Set<OutputFormat> formats = EnumSet.noneOf(OutputFormat.class);
                runs.forEach(run -> formats.addAll(formats(run, command.defaultFormat())));
                assertThat(formats)
                        .as("formats in " + transcript)
                        .containsAnyOf(OutputFormat.TABLE, OutputFormat.WIDE)
                        .containsAnyOf(OutputFormat.JSON, OutputFormat.YAML, OutputFormat.NAME);
            }
        }
    }

    private static String read(CommandTranscript transcript) {
        try {
            return Files.readString(transcript.file());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** None where the format is what is wrong. */
    private static List<OutputFormat> formats(List<String> run, OutputFormat defaultFormat) {
        int option = run.indexOf("-o");
        return option < 0
                ? List.of(defaultFormat)
                : Arrays.stream(OutputFormat.values())
                        .filter(format -> format.toString().equals(run.get(option + 1)))
                        .toList();
    }

    private static List<CommandLine> leaves() {
        return UsageTest.everyCommand().stream()
                .filter(command -> !(command.getCommandSpec().userObject() instanceof CommandGroup))
                .toList();
    }

    private static List<String> path(CommandLine leaf) {
        List<String> names = List.of(leaf.getCommandSpec().qualifiedName().split(" "));
        return names.subList(1, names.size());
    }
}
