package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** What a new administrator sees first. */
class RootHelpTest {
    private static final CommandLine ROOT = Main.commandLine(UsherCommand.ofProcess());
    private static final String HELP = ROOT.getUsageMessage(CommandLine.Help.Ansi.OFF);

    @Test
    void listsEveryCommandOnOneLineOfOneGroup() {
        List<String> lines = Pattern.compile("(?m)^\\w+ commands:\\n((?:.+\\n)+)")
                .matcher(HELP)
                .results()
                .flatMap(group -> group.group(1).lines())
                .toList();

        assertThat(lines).allMatch(line -> line.matches("  [a-z-]+ +[A-Z].+") && line.length() <= 80);
        assertThat(lines.stream().map(line -> line.substring(2, line.indexOf(' ', 2))))
                .containsExactlyInAnyOrderElementsOf(ROOT.getSubcommands().keySet());
    }

    @Test
    void startsWithTheCommandsThatSetUpASite() {
        assertThat(String.join("\n", HELP.lines().limit(12).toList()))
                .containsSubsequence(
                        "usher site create",
                        "usher broker join",
                        "usher host join",
                        "usher login",
                        "usher resource create");
    }

    @ParameterizedTest
    @CsvSource({"site,create", "broker,join", "host,join"})
    void listsTheSetupVerbFirst(String noun, String verb) {
        assertThat(Run.of(noun, "--help").out()).contains("Commands:\n  " + verb + " ");
    }
}
