package io.usher.node.command;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The layout of {@code usher --help}: how to set up a site, then the commands in groups, then the options. */
final class RootHelp {
    static final List<String> GETTING_STARTED = List.of(
            "  usher site create NAME                 On the first broker; prints the tokens",
            "  usher broker join TOKEN                On two more brokers",
            "  usher host join TOKEN --pool office    On each session host",
            "  usher login TOKEN                      On your own machine",
            "  usher resource create desktop --pool office");

    private RootHelp() {}

    static void apply(UsageMessageSpec usage) {
        List<String> sections = new ArrayList<>(usage.sectionKeys());
        sections.removeAll(List.of(SECTION_KEY_COMMAND_LIST_HEADING, SECTION_KEY_COMMAND_LIST));
        sections.add(sections.indexOf(SECTION_KEY_OPTION_LIST_HEADING), SECTION_KEY_COMMAND_LIST);
        usage.sectionKeys(sections).sectionMap().put(SECTION_KEY_COMMAND_LIST, help -> commands());
    }

    private static String commands() {
        List<String> lines = new ArrayList<>(List.of("", "Get started (run the first three as root):"));
        lines.addAll(GETTING_STARTED);
        for (CommandCatalog.Group group : CommandCatalog.GROUPS) {
            lines.addAll(List.of("", group.title() + " commands:"));
            group.entries().forEach(entry -> lines.add(String.format("  %-13s %s", entry.name(), entry.summary())));
        }
        return String.join(System.lineSeparator(), lines) + System.lineSeparator();
    }
}
