package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.cli.ExitCode;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import picocli.CommandLine;

class MainTest {

    @TestFactory
    Stream<DynamicTest> givesACommandThatIsBuiltAloneTheHelpThatItHasAmongAllOthers() {
        return Main.commandLine(UsherCommand.ofProcess()).getSubcommands().entrySet().stream()
                .map(command -> DynamicTest.dynamicTest(command.getKey(), () -> {
                    CommandLine alone = Main.commandLineFor(UsherCommand.ofProcess(), command.getKey())
                            .getSubcommands()
                            .get(command.getKey());
                    assertThat(help(Objects.requireNonNull(alone))).isEqualTo(help(command.getValue()));
                }));
    }

    @Test
    void buildsOnlyTheVerbThatIsNamed() {
        CommandLine command = Main.commandLineFor(UsherCommand.ofProcess(), "site", "config", "show", "--help");

        for (String name : List.of("site", "config", "show")) {
            assertThat(command.getSubcommands()).containsOnlyKeys(name);
            command = Objects.requireNonNull(command.getSubcommands().get(name));
        }
    }

    /** The help of a command and of all below it. */
    private static String help(CommandLine command) {
        return command.getSubcommands().values().stream()
                .map(MainTest::help)
                .reduce(command.getUsageMessage(), String::concat);
    }

    @Test
    void printsTheVersionOfThisBuild() {
        Run run = Run.of("--version");

        assertThat(run.code()).isEqualTo(ExitCode.DONE);
        assertThat(run.out()).matches("usher \\d+\\.\\d+\\.\\d+\\S*\\R");
    }

    @Test
    void saysWhatToDoWhenNoCommandIsGiven() {
        Run run = Run.of();

        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err())
                .startsWith("error: no command given after 'usher'")
                .contains("see 'usher --help'");
    }

    @Test
    void saysByItsExitCodeThatItsAnswerIsLost() {
        Run run = Run.into(new LostOutput("No space left on device"), "--version");

        assertThat(run.code()).isEqualTo(ExitCode.OUTPUT_LOST);
        assertThat(run.err())
                .isEqualToNormalizingNewlines("error: the output is incomplete: No space left on device; changes"
                        + " that the command made remain in effect\n");
    }

    @Test
    void saysNothingWhenTheReaderHasSeenEnough() {
        Run run = Run.into(new LostOutput("Broken pipe"), "--version");

        assertThat(run.code()).isEqualTo(ExitCode.OUTPUT_LOST);
        assertThat(run.err()).isEmpty();
    }
}
