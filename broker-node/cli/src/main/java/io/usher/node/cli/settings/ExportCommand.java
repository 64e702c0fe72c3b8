package io.usher.node.cli.settings;

import com.google.common.base.Utf8;
import com.google.protobuf.Message;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.output.IconText;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Table;
import io.usher.node.cli.schema.SettingReader;
import io.usher.node.cli.schema.SettingWriter;
import io.usher.node.cli.siteconfig.ServedConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Writes settings as a file for {@link ApplyCommand}. */
@Command(
        name = "export",
        description = {
            "Print the settings of the site as a file for 'usher apply': only what differs from the defaults.",
            ExportCommand.LEFT_OUT
        },
        footer = {"  usher export > site.yaml", "  usher export pools resources", "  usher export pool office lab"})
public final class ExportCommand extends ClientCommand {

    static final String LEFT_OUT =
            "Not included: secrets, keys, credentials, brokers, the site's address, bindings, and whether hosts are"
                    + " drained.";

    @Parameters(
            arity = "0..*",
            paramLabel = "KIND [NAME...]",
            hideParamSyntax = true,
            description = "What to print, such as pools, or pool office. Default: everything.")
    private List<String> wanted = List.of();

    @Override
    public OutputFormat defaultFormat() {
        return OutputFormat.YAML;
    }

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        SiteExport export = new SiteExport();
        Map<String, Object> sections = new LinkedHashMap<>();
        Choice choice = chosen();
        choice.names().forEach((kind, names) -> {
            Map<String, Message> objects = chosen(CurrentObjects.of(kind, broker), names);
            export.section(kind, objects.values(), !names.isEmpty())
                    .ifPresent(section -> sections.put(kind.word(), section));
        });
        if (choice.hasConfig()) {
            Optional.of(ConfigFile.export(ServedConfig.read(broker)))
                    .filter(config -> !config.isEmpty())
                    .ifPresent(config -> sections.put(ConfigFile.SECTION, config));
        }
        switch (printer.format()) {
            case YAML ->
                printer.raw(notingSize((wanted.isEmpty() ? "# " + LEFT_OUT + "\n" : "") + ExportText.yaml(sections)));
            case JSON -> printer.line(notingSize(ExportText.json(sections)));
            case TABLE, WIDE -> printer.print(table(sections, printer));
            case NAME -> names(sections).forEach(printer::line);
        }
        if (wanted.isEmpty() && printer.format() == OutputFormat.JSON) {
            printNote(LEFT_OUT);
        }
        return ExitCode.DONE;
    }

    private String notingSize(String text) {
        if (Utf8.encodedLength(text) >= SettingsInput.MAX_MEBIBYTES << 20) {
            printNote("'usher apply' reads at most " + SettingsInput.MAX_MEBIBYTES + " MiB from one file; export the"
                    + " resources to several files with 'usher export resource NAME...'");
        }
        return text;
    }

    private static List<String> names(Map<String, Object> sections) {
        List<String> names = new ArrayList<>();
        sections.forEach((section, objects) -> {
            if (isSingle(section)) {
                names.add(section);
            } else {
                ((Map<?, ?>) objects).keySet().forEach(name -> names.add(section + "/" + name));
            }
        });
        return names;
    }

    private static Table table(Map<String, Object> sections, Printer printer) {
        Table table = printer.table("OBJECT", "SETTING", "VALUE");
        sections.forEach((section, objects) -> {
            if (isSingle(section)) {
                rows(section, objects, table);
            } else {
                ((Map<?, ?>) objects).forEach((name, settings) -> rows(section + "/" + name, settings, table));
            }
        });
        return table;
    }

    private static void rows(String object, Object settings, Table table) {
        if (settings instanceof Map<?, ?> map && !map.isEmpty()) {
            map.forEach((key, value) ->
                    table.addTexts(object, key.toString(), IconText.readable(SettingWriter.text(value))));
        } else {
            table.addTexts(object, "", settings instanceof Map<?, ?> ? "" : SettingWriter.text(settings));
        }
    }

    /** @param names those that are wanted of each kind; none for all */
    private record Choice(Map<SettingsKind, Set<String>> names, boolean hasConfig) {}

    private Choice chosen() {
        boolean hasConfig = wanted.isEmpty();
        boolean expectsName = false;
        Map<SettingsKind, Set<String>> chosen = new EnumMap<>(SettingsKind.class);
        Optional<SettingsKind> kind = Optional.empty();
        for (String word : wanted) {
            Optional<SettingsKind> next = kind(word);
            // In "pool security" the second word is a name, as it was before there was such a section.
            boolean isName = expectsName
                    && next.filter(one -> one != SettingsKind.BRANDING && one != SettingsKind.SECURITY)
                            .isEmpty();
            if (!isName && word.equals(ConfigFile.SECTION)) {
                hasConfig = true;
                kind = Optional.empty();
            } else if (!isName && next.isPresent()) {
                expectsName = SettingsKind.of(word).isEmpty();
                kind = next;
                chosen.computeIfAbsent(next.get(), one -> new TreeSet<>());
            } else if (kind.isPresent()) {
                chosen.getOrDefault(kind.get(), Set.of()).add(kind.get().nameOf(word));
            } else {
                throw new ParameterException(
                        spec().commandLine(),
                        "expected one of " + String.join(", ", SettingsFile.sections()) + ", found '" + word + "'"
                                + SettingReader.meant(word, SettingsFile.sections()));
            }
        }
        if (wanted.isEmpty()) {
            Arrays.stream(SettingsKind.values()).forEach(all -> chosen.put(all, Set.of()));
        }
        return new Choice(chosen, hasConfig);
    }

    private static boolean isSingle(String section) {
        return SettingsKind.of(section).map(SettingsKind::isSingle).orElse(true);
    }

    private static Optional<SettingsKind> kind(String word) {
        return SettingsKind.of(word).or(() -> SettingsKind.of(word + "s"));
    }

    private static Map<String, Message> chosen(Map<String, Message> objects, Set<String> names) {
        if (names.isEmpty()) {
            return objects;
        }
        Map<String, Message> chosen = new LinkedHashMap<>();
        for (String name : names) {
            Message object = objects.get(name);
            if (object == null) {
                throw new CommandFailedException(
                        ExitCode.NOT_FOUND,
                        "cannot export " + name,
                        "it does not exist",
                        "see 'usher export' for all objects");
            }
            chosen.put(name, object);
        }
        return chosen;
    }
}
