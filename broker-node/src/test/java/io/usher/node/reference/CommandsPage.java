package io.usher.node.reference;

import static io.usher.node.reference.Markdown.code;
import static io.usher.node.reference.Markdown.codes;
import static io.usher.node.reference.Markdown.link;
import static io.usher.node.reference.Markdown.text;
import static java.util.Comparator.comparing;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.EnvironmentOptions;
import io.usher.node.command.CommandModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Text;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates {@code commands.md} from picocli's model. Sorts by name, because the order of reflection may vary. */
final class CommandsPage {
    /** An option that this many commands declare in the same words is described once. */
    private static final int MIN_COMMON_USES = 10;

    /** Wide enough that picocli wraps no synopsis, whatever the terminal. */
    private static final int UNWRAPPED = 1000;

    private static final String INTRODUCTION = """
            Every command of `usher`, in alphabetical order. `usher help COMMAND` and `man usher` show the same text.

            Every option can also be set in the environment. Connection and output options have one variable for all
            commands, shown in brackets. The others are named after their command: `USHER_POOL_CREATE_METHOD` sets
            `--method` of `usher pool create`. See also the [common options](#common-options) and the
            [exit codes](#exit-codes).
            """;

    private record Flag(String name, String usage, String description) {
        List<String> row() {
            return List.of(code(usage), text(description));
        }
    }

    private final Markdown page = new Markdown("Command reference");
    private final CommandSpec root = CommandModel.root();
    private final List<Flag> common = commonFlags(root);

    String generate() {
        page.block(INTRODUCTION).table(List.of("Command", "Description"), index(root));
        page.heading(2, "Common options")
                .block("Each command lists those that it accepts. All commands accept `-h` and `--help`.")
                .table(
                        List.of("Option", "Description"),
                        common.stream().map(Flag::row).toList());
        page.heading(2, "Exit codes")
                .table(
                        List.of("Code", "Meaning"),
                        root.usageMessage().exitCodeList().entrySet().stream()
                                .map(exit -> List.of(exit.getKey(), text(exit.getValue())))
                                .toList());
        children(root).forEach(command -> command(command, 2));
        return page.toString();
    }

    private void command(CommandSpec spec, int level) {
        page.heading(level, spec.qualifiedName()).block(description(spec));
        if (!(spec.userObject() instanceof CommandGroup)) {
            page.listing(help(spec).synopsis(0).strip());
            arguments(spec);
        }
        page.table(List.of("Command", "Description"), index(spec));
        examples(spec);
        children(spec).forEach(command -> command(command, level + 1));
    }

    private void arguments(CommandSpec spec) {
        Help help = help(spec);
        List<List<String>> rows = new ArrayList<>();
        spec.positionalParameters().stream()
                .filter(parameter -> !parameter.hidden())
                .forEach(parameter -> rows.add(List.of(
                        code(parameter.paramLabel()),
                        text(lastColumn(help.createDefaultParameterRenderer()
                                .render(parameter, help.parameterLabelRenderer(), help.colorScheme()))))));
        List<Flag> flags = flags(spec);
        flags.stream().filter(flag -> !common.contains(flag)).forEach(flag -> rows.add(flag.row()));
        page.table(List.of("Argument or option", "Description"), rows);
        List<String> accepted =
                flags.stream().filter(common::contains).map(Flag::name).toList();
        if (!accepted.isEmpty()) {
            page.block("[Common options](#common-options): " + codes(accepted) + ".");
        }
        if (spec.options().stream().anyMatch(CommandsPage::isConfigurationKey)) {
            page.block("Also accepts a flag for each [configuration key](configuration.md).");
        }
    }

    private void examples(CommandSpec spec) {
        String examples = Stream.of(spec.usageMessage().footer())
                .takeWhile(line -> !line.equals(EnvironmentOptions.NOTE))
                .map(CommandsPage::unformatted)
                .flatMap(String::lines)
                .map(line -> line.replaceFirst("^  ", "").stripTrailing())
                .collect(Collectors.joining("\n"));
        if (!examples.isBlank()) {
            page.block("Examples:").listing(examples.strip());
        }
    }

    private static List<List<String>> index(CommandSpec parent) {
        return children(parent)
                .map(spec -> List.of(
                        link(code(spec.qualifiedName()), spec.qualifiedName()),
                        description(spec).replaceFirst("(?<=\\.) [A-Z'].*", "")))
                .toList();
    }

    /** For each name, the most frequent wording, if it is frequent enough. */
    private static List<Flag> commonFlags(CommandSpec root) {
        Map<Flag, Long> uses = descendants(root)
                .flatMap(spec -> flags(spec).stream())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        Map<String, Flag> byName = new TreeMap<>();
        uses.entrySet().stream()
                .filter(use -> use.getValue() >= MIN_COMMON_USES)
                .sorted(Map.Entry.<Flag, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(
                                use -> use.getKey().usage() + use.getKey().description()))
                .forEachOrdered(use -> byName.putIfAbsent(use.getKey().name(), use.getKey()));
        return List.copyOf(byName.values());
    }

    private static List<Flag> flags(CommandSpec spec) {
        Help help = help(spec);
        return spec.options().stream()
                .filter(option -> !option.hidden() && !isBuiltIn(option) && !isConfigurationKey(option))
                .map(option -> flag(help, option))
                .sorted(comparing(Flag::name))
                .toList();
    }

    private static Flag flag(Help help, OptionSpec option) {
        Text label = help.parameterLabelRenderer().renderParameterLabel(option, Ansi.OFF, List.of());
        Text[][] rows =
                help.createDefaultOptionRenderer().render(option, help.parameterLabelRenderer(), help.colorScheme());
        return new Flag(option.longestName(), String.join(", ", option.names()) + label, lastColumn(rows));
    }

    private static boolean isBuiltIn(OptionSpec option) {
        return option.usageHelp() || option.versionHelp();
    }

    /** No field takes the value of a flag that was made from a configuration key. */
    private static boolean isConfigurationKey(OptionSpec option) {
        return !isBuiltIn(option) && option.userObject() == null;
    }

    private static Stream<CommandSpec> descendants(CommandSpec parent) {
        return children(parent).flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
    }

    private static Stream<CommandSpec> children(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(spec -> !spec.usageMessage().hidden())
                .sorted(comparing(CommandSpec::name));
    }

    private static Help help(CommandSpec spec) {
        spec.usageMessage().autoWidth(false).width(UNWRAPPED);
        return new Help(spec, Help.defaultColorScheme(Ansi.OFF));
    }

    private static String description(CommandSpec spec) {
        return text(unformatted(String.join(" ", spec.usageMessage().description())));
    }

    /** Help texts are format strings. */
    private static String unformatted(String text) {
        return text.replace("%n", "\n").replace("%%", "%");
    }

    /** The description as the help shows it, with all variables replaced. */
    private static String lastColumn(Text[][] rows) {
        return Arrays.stream(rows).map(row -> row[row.length - 1].toString()).collect(Collectors.joining(" "));
    }
}
