package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.cli.EnvironmentOptions;
import io.usher.node.cli.ExitCode;
import io.usher.proto.v1.ListPoolsRequest;
import io.usher.proto.v1.ListPoolsResponse;
import io.usher.proto.v1.ReadConsistency;
import io.usher.proto.v1.RemoveBrokerRequest;
import io.usher.proto.v1.RemoveBrokerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Command lines that are wrong, and help that prevents it. */
class UsageTest {

    @Test
    void suggestsTheCommandThatWasMeant() {
        Run run = Run.of("sesion", "list");

        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).isEqualTo("error: unknown command 'sesion'; did you mean session?; see 'usher --help'\n");
    }

    @Test
    void suggestsTheOptionThatWasMeant() {
        assertThat(Run.of("pool", "create", "office", "--metod", "round-robin").err())
                .isEqualTo("error: unknown option '--metod'; did you mean --method?; see 'usher pool"
                        + " create --help'\n");
    }

    @Test
    void listsTheWordsThatAnOptionTakes() {
        assertThat(Run.of("pool", "create", "office", "--method", "fastest").err())
                .contains("expected one of resource-based, round-robin, least-sessions, breadth-first, depth-first,"
                        + " weighted,"
                        + " found 'fastest'");
    }

    @Test
    void refusesAnUpdateThatChangesNothing() {
        Run run = Run.of("pool", "update", "office");

        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).startsWith("error: nothing to change; ");
    }

    @Test
    void refusesToSpeakInClearBeyondLoopback() {
        Run run = Run.of("pool", "list", "--server", "192.0.2.1:7400");

        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err())
                .contains("192.0.2.1:7400 is not a loopback address")
                .contains("--ca FILE");
    }

    @Test
    void refusesACertificateWithoutItsKey() {
        assertThat(Run.of("pool", "list", "--cert", "cert.pem").err())
                .contains("--cert and --key must be used together");
    }

    @Test
    void saysWhenAWrongValueComesFromTheEnvironment() {
        assertThat(Run.in(Map.of("USHER_TIMEOUT", "soon"), "pool", "list").err())
                .contains("expected a duration with a unit")
                .contains("found 'soon' (from the environment variable USHER_TIMEOUT)");
    }

    @Test
    void takesOptionsFromTheEnvironmentUnlessTheyAreGiven() {
        try (FakeBroker broker = new FakeBroker()) {
            broker.answer("ListPools", ListPoolsResponse.getDefaultInstance());
            Map<String, String> environment =
                    Map.of("USHER_SERVER", broker.address(), "USHER_STALE", "true", "USHER_OUTPUT", "json");

            Run run = Run.in(environment, "pool", "list", "-o", "name");

            assertThat(run.out()).isEmpty();
            assertThat(broker.onlyRequest(ListPoolsRequest.class).getConsistency())
                    .isEqualTo(ReadConsistency.READ_CONSISTENCY_STALE);
        }
    }

    @Test
    void leavesAFlagOnThatTheEnvironmentSetsToo() {
        try (FakeBroker broker = new FakeBroker()) {
            broker.answer("RemoveBroker", RemoveBrokerResponse.getDefaultInstance());
            Map<String, String> environment =
                    Map.of("USHER_SERVER", broker.address(), "USHER_BROKER_REMOVE_DRY_RUN", "true");

            Run.in(environment, "broker", "remove", "b3", "--dry-run", "--yes");

            assertThat(broker.onlyRequest(RemoveBrokerRequest.class).getValidateOnly())
                    .isTrue();
        }
    }

    @Test
    void neverTakesAnOptionFromTheVariableOfAnotherCommand() {
        assertThat(Run.in(Map.of("USHER_POOL_CREATE_DESCRIPTION", "x"), "pool", "update", "office")
                        .err())
                .startsWith("error: nothing to change; ");
    }

    @Test
    void namesVariablesThatAShellCanExport() {
        assertThat(everyCommand())
                .flatMap(command -> command.getCommandSpec().options())
                .extracting(EnvironmentOptions::variable)
                .allSatisfy(variable -> assertThat(variable).matches("[A-Z_]+"));
    }

    @Test
    void givesEveryOptionAVariableOfItsOwnInTheHelp() {
        for (CommandLine command : everyCommand()) {
            String help = command.getUsageMessage(CommandLine.Help.Ansi.OFF).replaceAll("\\s+", " ");
            for (OptionSpec option : command.getCommandSpec().options()) {
                if (EnvironmentOptions.isShared(option)) {
                    assertThat(help)
                            .as(command.getCommandSpec().qualifiedName())
                            .contains("[" + EnvironmentOptions.variable(option) + "]");
                }
            }
        }
    }

    @Test
    void showsAnExampleForEveryCommandThatDoesSomething() {
        assertThat(everyCommand())
                .filteredOn(command -> command.getSubcommands().isEmpty())
                .isNotEmpty()
                .allSatisfy(command -> assertThat(command.getUsageMessage())
                        .contains("Examples:", "  " + command.getCommandSpec().qualifiedName()));
    }

    /** The list of commands shows no more of a description than its first line. */
    @Test
    void beginsEveryDescriptionWithWholeSentences() {
        assertThat(everyCommand())
                .allSatisfy(command -> assertThat(
                                command.getCommandSpec().usageMessage().description()[0])
                        .as(command.getCommandSpec().qualifiedName())
                        .endsWith("."));
    }

    @Test
    void keepsHelpWithinEightyColumns() {
        for (CommandLine command : everyCommand()) {
            assertThat(command.getUsageMessage(CommandLine.Help.Ansi.OFF).lines())
                    .as(command.getCommandSpec().qualifiedName())
                    .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(80));
        }
    }

    static List<CommandLine> everyCommand() {
        List<CommandLine> all = new ArrayList<>();
        collect(Main.commandLine(UsherCommand.ofProcess()), all);
        return all;
    }

    private static void collect(CommandLine command, List<CommandLine> all) {
        all.add(command.setUsageHelpAutoWidth(false));
        command.getSubcommands().values().forEach(child -> collect(child, all));
    }
}
