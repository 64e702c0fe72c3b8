package io.usher.node.command;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.EnvironmentOptions;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Text;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Prints the manual page {@code usher(1)}, in the language of man(7). It is made of the help texts, so that both always
 * agree. Run by {@code scripts/package}.
 */
final class ManualPage {
    private final StringBuilder page = new StringBuilder();
    /** Options that many commands share, each with its description. */
    private final Map<String, String> shared = new LinkedHashMap<>();

    private ManualPage() {}

    /**
     * Prints it.
     *
     * @param arguments the date of this version, such as 2026-11-23
     */
    public static void main(String[] arguments) {
        // Whatever locale the packages are made in.
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8);
        out.print(text(arguments[0]));
        if (out.checkError()) {
            throw new IllegalStateException("the manual page could not be written to standard output");
        }
    }

    static String text(String date) {
        return new ManualPage().whole(Main.commandLine(UsherCommand.ofProcess()).getCommandSpec(), date);
    }

    private String whole(CommandSpec root, String date) {
        page.append(".TH USHER 1 ").append(date).append(" Usher \"User Commands\"\n.nh\n.ad l\n");
        section("NAME").append("usher \\- connection broker for remote desktops and published applications\n");
        section("SYNOPSIS").append(".B usher\n.RI [ OPTIONS ]\n.I COMMAND\n");
        section("DESCRIPTION");
        paragraphs(root.usageMessage().description());
        section("GETTING STARTED").append("Run the first three commands as root.\n.PP\n.nf\n");
        paragraphs(RootHelp.GETTING_STARTED.toArray(String[]::new));
        page.append(".fi\n");
        section("COMMANDS");
        root.subcommands().values().forEach(command -> command(command.getCommandSpec()));
        section("CONNECTION AND OUTPUT").append("Options that most commands accept.\n");
        shared.forEach(this::item);
        section("EXIT STATUS");
        root.usageMessage().exitCodeList().forEach(this::item);
        section("EXAMPLES");
        examples(root.usageMessage());
        section("ENVIRONMENT")
                .append("Every option can also be set in the environment. The variables of the common options are"
                        + " listed above. The others are named after their command:\n.B"
                        + " USHER_POOL_CREATE_METHOD\nis \\-\\-method of\n.BR \"usher pool create\" .\n");
        section("FILES");
        item("/etc/usher", "configuration of the services usher-broker, usher-agent and usher-gateway");
        item("/usr/share/doc/usher", "the whole manual, and configurations that explain every option");
        return page.toString();
    }

    private StringBuilder section(String title) {
        return page.append(".SH \"").append(title).append("\"\n");
    }

    private void command(CommandSpec spec) {
        // 'usher gateway' both runs by itself and has a subcommand.
        if (!(spec.userObject() instanceof CommandGroup)) {
            describe(spec);
        }
        spec.subcommands().values().forEach(command -> command(command.getCommandSpec()));
    }

    private void describe(CommandSpec spec) {
        Help help = new Help(spec, Help.defaultColorScheme(Ansi.OFF));
        page.append(".SS \"").append(escaped(help.synopsis(0).strip())).append("\"\n");
        paragraphs(spec.usageMessage().description());
        spec.positionalParameters().stream()
                .filter(parameter -> !parameter.hidden())
                .forEach(parameter -> item(
                        parameter.paramLabel(),
                        description(help.createDefaultParameterRenderer()
                                .render(parameter, help.parameterLabelRenderer(), help.colorScheme()))));
        spec.options().stream().filter(ManualPage::isDocumentedHere).forEach(option -> option(help, option));
        examples(spec.usageMessage());
    }

    /** Every command has the options for its help and the version. */
    private static boolean isDocumentedHere(OptionSpec option) {
        return !option.hidden() && !option.usageHelp() && !option.versionHelp();
    }

    private void option(Help help, OptionSpec option) {
        Text[][] rows =
                help.createDefaultOptionRenderer().render(option, help.parameterLabelRenderer(), help.colorScheme());
        String names = String.join(", ", option.names()) + label(help, option);
        if (EnvironmentOptions.isShared(option)) {
            shared.putIfAbsent(names, description(rows));
        } else {
            item(names, description(rows));
        }
    }

    private static String label(Help help, ArgSpec option) {
        return help.parameterLabelRenderer()
                .renderParameterLabel(option, Ansi.OFF, List.of())
                .toString();
    }

    /** The last column of what the help shows, with all variables replaced. */
    private static String description(Text[][] rows) {
        return Arrays.stream(rows)
                .map(row -> row[row.length - 1].toString().strip())
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private void item(String term, String description) {
        page.append(".TP\n.B ").append(escaped(term)).append('\n');
        page.append(escaped(description)).append('\n');
    }

    private void paragraphs(String... lines) {
        Stream.of(lines).forEach(line -> page.append(escaped(line)).append("\n"));
    }

    /** Prints the examples verbatim, without the note on environment variables, which has its own section. */
    private void examples(UsageMessageSpec usage) {
        String[] examples = Stream.of(usage.footer())
                .takeWhile(line -> !line.equals(EnvironmentOptions.NOTE))
                .toArray(String[]::new);
        if (examples.length > 0) {
            page.append(".PP\n.nf\n");
            paragraphs(examples);
            page.append(".fi\n");
        }
    }

    /** A backslash begins an escape, a hyphen is no minus, and a line may not begin like a request. */
    static String escaped(String text) {
        String plain = text.replace("\\", "\\e").replace("-", "\\-");
        return plain.startsWith(".") || plain.startsWith("'") ? "\\&" + plain : plain;
    }
}
