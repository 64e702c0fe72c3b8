package io.usher.node.cli;

import io.usher.node.config.option.SpellingSuggestions;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Says what is wrong with a command line, and what may have been meant. */
public final class UsageFailures implements IParameterExceptionHandler {
    /** Fewer letters match too many words for a suggestion. */
    private static final int SHORTEST_BEGINNING = 3;

    private static final Pattern TOKEN = Pattern.compile("usher_[\\w-]{10}");
    private static final Pattern PIECE = Pattern.compile("[\\w-]{4,}");

    private final Map<String, String> environment;

    public UsageFailures(CommandEnvironment surroundings) {
        this.environment = surroundings.environment();
    }

    @Override
    public int handleParseException(ParameterException exception, String[] arguments) {
        CommandLine command = exception.getCommandLine();
        PrintWriter err = command.getErr();
        String name = command.getCommandSpec().qualifiedName();
        err.println("error: " + withoutToken(what(exception), arguments) + origin(exception, arguments)
                + suggestion(exception) + "; see '" + name + " --help'");
        err.flush();
        return ExitCode.USAGE.code();
    }

    /** Hides a join token in the wrong place, and the pieces of one that the shell has split. */
    private static String withoutToken(String message, String[] arguments) {
        String typed = String.join(" ", arguments);
        if (!TOKEN.matcher(typed).find()) {
            return message;
        }
        return PIECE.matcher(message).replaceAll(found -> {
            String piece = found.group();
            // Commands and options are in lower case.
            return typed.contains(piece) && !piece.equals(piece.toLowerCase(Locale.ROOT)) ? "..." : piece;
        });
    }

    private static String what(ParameterException exception) {
        if (exception instanceof UnmatchedArgumentException unmatched) {
            String first = unmatched.getUnmatched().get(0);
            if (unmatched.isUnknownOption()) {
                return "unknown option '" + first + "'";
            }
            boolean group = !exception.getCommandLine().getSubcommands().isEmpty();
            return group ? "unknown command '" + first + "'" : "unexpected argument '" + first + "'";
        }
        // Some messages of picocli begin with the word that this class puts before all of them.
        String message = String.valueOf(exception.getMessage()).replaceFirst("^Error: ", "");
        boolean isSentence = message.matches("(?s)\\p{Upper}\\p{Lower}.*");
        return isSentence ? message.substring(0, 1).toLowerCase(Locale.ROOT) + message.substring(1) : message;
    }

    /** The origin of a value that was not typed. */
    private String origin(ParameterException exception, String[] arguments) {
        if (exception.getArgSpec() instanceof OptionSpec option) {
            String variable = EnvironmentOptions.variable(option);
            boolean typed = List.of(arguments).stream()
                    .anyMatch(argument -> List.of(option.names()).stream().anyMatch(argument::startsWith));
            if (!typed && environment.containsKey(variable)) {
                return " (from the environment variable " + variable + ")";
            }
        }
        return "";
    }

    private static String suggestion(ParameterException exception) {
        if (!(exception instanceof UnmatchedArgumentException unmatched)) {
            return "";
        }
        String given = unmatched.getUnmatched().get(0);
        CommandLine command = exception.getCommandLine();
        if (unmatched.isUnknownOption()) {
            String name = given.split("=", 2)[0];
            Optional<String> owner = commandWith(name, command);
            if (owner.isPresent()) {
                return "; put options after the command, as in '" + owner.get() + " " + name + "'";
            }
            return meant(name, command.getCommandSpec().optionsMap().keySet());
        }
        return meant(given, command.getSubcommands().keySet());
    }

    /** The first command below a group that has the option. */
    private static Optional<String> commandWith(String option, CommandLine group) {
        return group.getSubcommands().values().stream()
                .flatMap(command -> command.getSubcommands().isEmpty()
                                && command.getCommandSpec().findOption(option) != null
                        ? Stream.of(command.getCommandSpec().qualifiedName())
                        : commandWith(option, command).stream())
                .findFirst();
    }

    private static String meant(String given, Set<String> candidates) {
        return candidates.stream()
                .filter(candidate -> given.length() >= SHORTEST_BEGINNING && candidate.startsWith(given))
                .findFirst()
                .or(() -> SpellingSuggestions.closest(given, candidates))
                .map(candidate -> "; did you mean " + candidate + "?")
                .orElse("");
    }
}
