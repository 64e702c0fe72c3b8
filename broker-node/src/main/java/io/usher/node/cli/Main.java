package io.usher.node.cli;

import io.usher.node.cli.option.PlainConverters;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Starts the command line and is the only place that ends the process. */
public final class Main {
    static {
        // No option uses these converters of picocli, which loads all their types to register them.
        System.setProperty("picocli.converters.excludes", "java\\.(sql|time)\\..*");
    }

    private Main() {}

    /**
     * Runs one command and exits with its code.
     *
     * @param arguments the command line without the program's name
     */
    public static void main(String[] arguments) {
        StandardOutput output = new StandardOutput(new FileOutputStream(FileDescriptor.out));
        // The command line takes the stream from there, and knows what the terminal writes letters in.
        System.setOut(new PrintStream(output, true, Charset.defaultCharset()));
        String[] meant = withHelpAsOption(arguments);
        System.exit(run(commandLineFor(Surroundings.ofProcess(), meant), output, meant));
    }

    /**
     * Runs one command.
     *
     * @param output where what the command line prints ends up
     * @return the exit code
     */
    static int run(CommandLine commandLine, StandardOutput output, String... arguments) {
        int exit =
                commandLine.setOut(tellingErrors(commandLine.getOut(), output)).execute(arguments);
        return output.exitAfter(exit, commandLine.getErr());
    }

    /** A stream that prints keeps its errors to itself: a writer on top of it never hears of them. */
    private static PrintWriter tellingErrors(PrintWriter writer, StandardOutput beneath) {
        return new PrintWriter(writer, true) {
            @Override
            public boolean checkError() {
                return super.checkError() || beneath.isIncomplete();
            }
        };
    }

    /** Takes {@code usher help pool create} for {@code usher pool create --help}. */
    static String[] withHelpAsOption(String... arguments) {
        if (arguments.length == 0 || !arguments[0].equals("help")) {
            return arguments;
        }
        return Stream.concat(Arrays.stream(arguments).skip(1), Stream.of("--help"))
                .toArray(String[]::new);
    }

    /** Builds the command line with all commands; every call gives a fresh one. */
    static CommandLine commandLine(Surroundings surroundings) {
        return commandLine(surroundings, UsherCommand.NAMES);
    }

    /**
     * Builds what these arguments need. Reading the annotations of all commands takes far longer than most commands, so
     * a command that is named comes alone.
     */
    static CommandLine commandLineFor(Surroundings surroundings, String... arguments) {
        String first = arguments.length == 0 ? "" : arguments[0];
        if (first.equals("--version") || first.equals("-V")) {
            return commandLine(surroundings, List.of());
        }
        // A script for completion is about all the others.
        boolean isAlone = UsherCommand.NAMES.contains(first) && !first.equals(CompletionCommand.NAME);
        if (!isAlone) {
            return commandLine(surroundings, UsherCommand.NAMES);
        }
        String second = arguments.length == 1 ? "" : arguments[1];
        return SingleCommand.below(UsherCommand.subcommand(first), second)
                .map(group -> SingleCommand.root(new UsherCommand(surroundings), group))
                .map(root -> configured(root, surroundings))
                .orElseGet(() -> commandLine(surroundings, List.of(first)));
    }

    private static CommandLine commandLine(Surroundings surroundings, List<String> commands) {
        CommandLine commandLine = new CommandLine(new UsherCommand(surroundings));
        commands.forEach(name -> commandLine.addSubcommand(name, UsherCommand.subcommand(name)));
        return configured(commandLine, surroundings);
    }

    private static CommandLine configured(CommandLine commandLine, Surroundings surroundings) {
        // It would warn, on lines of its own, of quotes that the converters refuse in words for people.
        CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
        commandLine
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpAutoWidth(true)
                .setAbbreviatedOptionsAllowed(false)
                .setParameterExceptionHandler(new UsageFailures(surroundings))
                .setExecutionExceptionHandler(new ExecutionFailures());
        ConfigurationFlags.addTo(commandLine);
        PlainConverters.addTo(commandLine);
        EnvironmentOptions.apply(commandLine, surroundings.environment());
        HelpLayout.apply(commandLine);
        commandLine.getCommandSpec().usageMessage().exitCodeList(ExitCode.forHelp());
        return commandLine;
    }
}
