package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ManualPageTest {
    private static final String PAGE = ManualPage.text("2026-03-01");

    @Test
    void explainsEveryCommandWithItsOptions() {
        assertThat(commands(Main.commandLine(UsherCommand.ofProcess())))
                .hasSizeGreaterThan(80)
                .allSatisfy(command -> {
                    String section = PAGE.substring(PAGE.indexOf(".SS \""
                            + ManualPage.escaped(command.getCommandSpec().qualifiedName())));
                    assertThat(section).startsWith(".SS");
                    command.getCommandSpec().options().stream()
                            .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                            .forEach(option -> assertThat(section).contains(ManualPage.escaped(option.longestName())));
                });
    }

    @Test
    void explainsACommandThatAlsoHasSubcommands() {
        assertThat(PAGE).contains("usher gateway \\-\\-config gateway.yaml", ".SS \"usher gateway join");
    }

    @Test
    void keepsTextFromBeingTakenForRequestsAndEscapes() {
        assertThat(ManualPage.escaped(".usher\\site --all")).isEqualTo("\\&.usher\\esite \\-\\-all");
        assertThat(PAGE.lines().filter(line -> line.startsWith(".")))
                .allMatch(line -> line.matches("\\.[A-Zadfhln]+.*"));
    }

    private static Stream<CommandLine> commands(CommandLine group) {
        return group.getSubcommands().values().stream()
                .flatMap(command -> command.getSubcommands().isEmpty() ? Stream.of(command) : commands(command));
    }
}
