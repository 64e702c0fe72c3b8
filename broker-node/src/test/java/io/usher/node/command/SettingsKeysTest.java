package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.cli.settings.SettingsKind;
import io.usher.node.wire.SettingKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The keys of settings files are the options of the commands, and the manual has them all. */
class SettingsKeysTest {

    private static final Path PAGE = Path.of("docs/reference/settings.md");
    private static final String BEGIN = "<!-- keys -->\n";
    private static final String END = "<!-- end of keys -->\n";

    /** Options that are no settings: what every change has, and a lookup that fills in other options. */
    private static final Set<String> OTHERS = Set.of("etag", "request-id", "dry-run", "yes", "application");

    private static final Map<SettingsKind, String> COMMANDS = new EnumMap<>(Map.of(
            SettingsKind.SITE,
            "site update",
            SettingsKind.SECURITY,
            "security update",
            SettingsKind.BRANDING,
            "branding update",
            SettingsKind.FOLDERS,
            "folder create",
            SettingsKind.POOLS,
            "pool create",
            SettingsKind.RESOURCES,
            "resource create",
            SettingsKind.SCHEDULES,
            "schedule create",
            SettingsKind.NOTIFICATIONS,
            "notification set",
            SettingsKind.HOSTS,
            "host update"));

    @Test
    void everyOptionThatSetsSomethingIsAKey() {
        Set<String> common = names(command("pool delete"));
        COMMANDS.forEach((kind, command) -> {
            Set<String> options = names(command(command));
            options.removeAll(common);
            options.removeAll(OTHERS);
            options.removeIf(option -> option.startsWith("no-"));

            assertThat(options)
                    .as(command)
                    .isNotEmpty()
                    .allSatisfy(option -> assertThat(kind.keys()).anyMatch(key -> key.isCalled(option)));
        });
    }

    @Test
    void theManualHasEveryKeyAsTheCommandsDescribeIt() throws IOException {
        String page = Files.readString(PAGE);
        int begin = page.indexOf(BEGIN) + BEGIN.length();
        String regenerated = page.substring(0, begin) + "\n" + tables() + "\n" + page.substring(page.indexOf(END));
        if (System.getProperty("usher.transcripts", "compare").equals("rewrite")) {
            assertThat(System.getenv("CI")).isNull();
            Files.writeString(PAGE, regenerated);
        } else {
            assertThat(page).isEqualTo(regenerated);
        }
    }

    private static String tables() {
        return COMMANDS.entrySet().stream()
                .map(entry -> table(entry.getKey(), entry.getValue()))
                .collect(Collectors.joining("\n"));
    }

    private static String table(SettingsKind kind, String command) {
        CommandLine options = command(command);
        boolean isSiteWide = Set.of(SettingsKind.SITE, SettingsKind.SECURITY, SettingsKind.BRANDING)
                .contains(kind);
        String usage = isSiteWide ? "site config set " + kind.word() + ".KEY=VALUE" : command;
        return "### " + kind.word() + "\n\nAs `usher " + usage + "` has them.\n\n| key | meaning |\n| --- | --- |\n"
                + kind.keys().stream()
                        .map(key -> "| `" + key.name() + "` | " + meaning(key, options) + " |\n")
                        .collect(Collectors.joining());
    }

    private static String meaning(SettingKey key, CommandLine command) {
        if (key.field().getFullName().equals("usher.v1.Host.pool")) {
            return "Pool of a new agentless host, as in `usher host add`. A file does not move hosts.";
        }
        OptionSpec option = command.getCommandSpec().options().stream()
                .filter(candidate -> key.isCalled(name(candidate)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no option sets " + key.name()));
        return Stream.of(option.description())
                .map(line -> line.replace("%%", "%").replace("|", "\\|"))
                .collect(Collectors.joining(" "));
    }

    private static Set<String> names(CommandLine command) {
        return command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .map(SettingsKeysTest::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String name(OptionSpec option) {
        return option.longestName().replaceFirst("^--?", "");
    }

    private static CommandLine command(String name) {
        return UsageTest.everyCommand().stream()
                .filter(command -> command.getCommandSpec().qualifiedName().equals("usher " + name))
                .findFirst()
                .orElseThrow();
    }
}
