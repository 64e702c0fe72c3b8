package io.usher.node.cli.siteconfig;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Terminal;
import io.usher.proto.v1.SiteConfigSetting;
import io.usher.proto.v1.SiteConfigValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The ways to give values on the command line. */
final class ValueOptions {

    @Option(
            names = "--from-file",
            paramLabel = "KEY=FILE",
            description = "Read a value, such as a secret or certificates, from a file; - for standard input.")
    private List<String> files = List.of();

    @Option(names = "--prompt", paramLabel = "KEY", description = "Ask for a secret on the terminal.")
    private List<String> prompts = List.of();

    @Option(names = "--unset", paramLabel = "KEY", description = "Also unset a key, or all keys of a section.")
    private List<String> unset = List.of();

    @Option(names = "--user", paramLabel = "NAME", description = "Have the test look up this user and the groups.")
    private String user = "";

    String user() {
        return user;
    }

    /** Returns the KEY=VALUE arguments, and those of these options that begin with a key. */
    List<String> arguments(List<String> pairs) {
        return Stream.of(pairs, files, prompts, unset).flatMap(List::stream).toList();
    }

    /** Returns the changes of these options and of the KEY=VALUE arguments. */
    List<SiteConfigValue> changes(ServedConfig site, List<String> pairs, Terminal terminal) {
        List<SiteConfigValue> changes = new ArrayList<>();
        pairs.forEach(pair -> changes.add(typed(keyOf(site, pair, "VALUE"), valueOf(pair))));
        files.forEach(pair -> changes.add(saved(keyOf(site, pair, "FILE"), valueOf(pair))));
        prompts.forEach(key -> changes.add(asked(site.find(key).orElseThrow(() -> site.unknown(key)), terminal)));
        List<String> given = changes.stream().map(SiteConfigValue::getKey).toList();
        removals(site, unset).stream()
                .filter(removal -> unset.contains(removal.getKey()) || !given.contains(removal.getKey()))
                .forEach(changes::add);
        return changes;
    }

    static List<SiteConfigValue> removals(ServedConfig site, List<String> names) {
        return names.stream()
                .flatMap(name -> site.matching(name).stream())
                .map(setting -> ServedConfig.change(setting, List.of()))
                .distinct()
                .toList();
    }

    private static SiteConfigSetting keyOf(ServedConfig site, String pair, String right) {
        if (pair.indexOf('=') < 1) {
            // It may be a secret, so it is not quoted.
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    "cannot use an argument",
                    "it is not KEY=" + right,
                    "leave out spaces around '=', and quote a value that has spaces");
        }
        String key = pair.substring(0, pair.indexOf('='));
        return site.find(key).orElseThrow(() -> site.unknown(key));
    }

    private static String valueOf(String pair) {
        return pair.substring(pair.indexOf('=') + 1);
    }

    private static SiteConfigValue typed(SiteConfigSetting setting, String text) {
        String key = setting.getKey();
        if (setting.getSecret()) {
            throw refused(
                    setting,
                    "other users and the shell's history see a secret in an argument",
                    "use --prompt " + key + " or --from-file " + key + "=FILE");
        }
        List<String> values = ValueText.split(setting, text);
        if (text.isEmpty() || values.isEmpty()) {
            throw refused(setting, "the value is empty", "give one, or use --unset " + key);
        }
        if (setting.getType() == SiteConfigSetting.Type.TYPE_MULTILINE && !text.contains("\n")) {
            throw refused(setting, "it takes the content of a file", "use --from-file " + key + "=FILE");
        }
        return ServedConfig.change(setting, values);
    }

    private static SiteConfigValue saved(SiteConfigSetting setting, String file) {
        try {
            List<String> values =
                    file.equals("-") ? ValueText.read(setting, System.in) : ValueText.read(setting, Path.of(file));
            // Other line ends alone must not count as another CA, which would need the secret again.
            boolean isSame = !setting.getSecret() && ValueText.isCurrent(setting, values);
            return ServedConfig.change(setting, isSame ? setting.getValuesList() : values);
        } catch (IOException e) {
            throw CommandFailedException.unusableFile(
                    Path.of(file), e, "specify a text file with the value of " + setting.getKey());
        }
    }

    private static SiteConfigValue asked(SiteConfigSetting setting, Terminal terminal) {
        String advice = "use --from-file " + setting.getKey() + "=FILE";
        if (!terminal.isInteractive()) {
            throw refused(setting, "there is no terminal to ask on", advice);
        }
        String answer = terminal.asksForSecret(setting.getKey() + ":")
                .orElseThrow(() -> refused(setting, "nothing was entered", "enter it, or " + advice));
        return ServedConfig.change(setting, ValueText.split(setting, answer));
    }

    private static CommandFailedException refused(SiteConfigSetting setting, String why, String toDo) {
        return new CommandFailedException(ExitCode.USAGE, "cannot set " + setting.getKey(), why, toDo);
    }
}
