package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManualCommandTest {
    @Test
    void takesCommandsFromCodeBlocksOnly() {
        String page = """
                m1# is root on m1.
                ```console
                m1# usher site create bremen
                ```
                1. In a list:
                   ```
                   me$ usher host list
                   ```
                """;

        assertThat(ManualCommand.parse(page))
                .containsExactly(
                        new ManualCommand("m1", "usher site create bremen"),
                        new ManualCommand("me", "usher host list"));
    }

    @Test
    void rejectsACommandThatNoMachineWouldRun() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ManualCommand.parse("```\nusher host list\n```"))
                .withMessageContaining("usher host list");
    }

    @Test
    void copiesTheTokenOfTheSameCommand() {
        ManualCommand join = new ManualCommand("h1", "true && usher host join TOKEN --pool office");

        assertThat(join.withTokensFrom("usher broker join usher_B\nusher host join usher_H --pool other\n"))
                .isEqualTo("true && usher host join usher_H --pool office");
        assertThatIllegalArgumentException().isThrownBy(() -> join.withTokensFrom("usher login usher_U"));
    }

    @Test
    void theQuickStartHasTenCommands() throws IOException {
        assertThat(ManualCommand.onPage("quick-start.md").stream()
                        .mapToInt(command -> command.line().split(" && ", -1).length)
                        .sum())
                .isEqualTo(10);
    }

    @Test
    void theReadmeShowsTheCommandsOfTheQuickStart() throws IOException {
        String readme = Files.readString(Path.of(System.getProperty("usher.source"), "README.md"));

        assertThat(ManualCommand.onPage("quick-start.md"))
                .allSatisfy(command -> assertThat(readme).contains(command.line() + "\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"first-steps.md", "templates.md"})
    void everyCodeBlockCanBeRun(String page) throws IOException {
        assertThat(ManualCommand.onPage(page)).isNotEmpty();
    }
}
