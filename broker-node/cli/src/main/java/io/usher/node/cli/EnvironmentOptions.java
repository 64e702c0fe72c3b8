package io.usher.node.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Gives every option an environment variable and says so in the help. Options that many commands share have one
 * variable for all, {@code USHER_TIMEOUT}. The others name their command, {@code USHER_POOL_CREATE_METHOD}, so that a
 * variable affects no other command.
 */
public final class EnvironmentOptions implements IDefaultValueProvider {
    /** How the last paragraph of the help begins. */
    public static final String NOTE =
            "Every option can also be set in the environment. Options without a variable above are named after";

    private static final Set<String> SHARED = Set.of(
            "--server",
            "--site",
            "--timeout",
            "--tls",
            "--ca",
            "--cert",
            "--key",
            "--token-file",
            "--output",
            "--no-headers",
            "--stale",
            "--verbose",
            "--config");

    private final Map<String, String> environment;

    private EnvironmentOptions(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Makes all options of a command line readable from the environment. */
    public static void apply(CommandLine commandLine, Map<String, String> environment) {
        commandLine.setDefaultValueProvider(new EnvironmentOptions(environment));
        document(commandLine);
    }

    @Override
    public String defaultValue(ArgSpec argument) {
        if (argument instanceof OptionSpec option && isOurs(option)) {
            String value = environment.get(variable(option));
            if (value != null) {
                return value;
            }
        }
        return argument.defaultValue();
    }

    /**
     * This class skips the options of a configuration, which reads the environment itself to know where a value comes
     * from.
     */
    private static boolean isOurs(OptionSpec option) {
        // No field takes the value of a flag that was made from a configuration key.
        return !option.usageHelp() && !option.versionHelp() && option.userObject() != null;
    }

    /** The variable of an option. */
    public static String variable(OptionSpec option) {
        String command = isShared(option) ? "usher" : option.command().qualifiedName("_");
        return (command + option.longestName().substring(1))
                .toUpperCase(Locale.ROOT)
                .replace('-', '_');
    }

    /** Whether many commands have the option, all with the same variable. */
    public static boolean isShared(OptionSpec option) {
        return SHARED.contains(option.longestName());
    }

    private static void document(CommandLine commandLine) {
        CommandSpec spec = commandLine.getCommandSpec();
        for (OptionSpec option : List.copyOf(spec.options())) {
            // Those of a group cannot be replaced. All others are, also by themselves, so that they keep their order.
            if (option.group() == null) {
                OptionSpec replacement = isOurs(option) ? fromEnvironment(option) : option;
                spec.remove(option);
                spec.addOption(replacement);
            }
        }
        addFooter(
                spec.usageMessage(),
                spec.options().stream()
                        .filter(option -> isOurs(option) && !isShared(option))
                        .toList());
        commandLine.getSubcommands().values().forEach(EnvironmentOptions::document);
    }

    private static void addFooter(UsageMessageSpec usage, List<OptionSpec> own) {
        if (own.isEmpty()) {
            return;
        }
        List<String> footer = new ArrayList<>(List.of(usage.footer()));
        footer.add("");
        String example = variable(own.get(0));
        footer.add(NOTE);
        footer.add("their command, as in " + example + ".");
        usage.footer(footer.toArray(String[]::new));
    }

    private static OptionSpec fromEnvironment(OptionSpec option) {
        OptionSpec.Builder builder = option.toBuilder();
        if (isShared(option)) {
            // The option's own description() would interpolate variables, which is needed only when help is shown.
            String[] description = builder.description().clone();
            int last = description.length - 1;
            description[last] = description[last] + " [" + variable(option) + "]";
            builder.description(description);
        }
        if (option.arity().max() == 0 && !option.isMultiValue()) {
            // Otherwise a given flag would mean the opposite of the value in the environment.
            builder.fallbackValue("true");
        }
        return builder.build();
    }
}
