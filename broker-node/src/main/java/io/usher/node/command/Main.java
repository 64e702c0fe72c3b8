package io.usher.node.command;

import com.google.common.base.Throwables;
import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.EnvironmentOptions;
import io.usher.node.cli.ExecutionFailures;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.HelpLayout;
import io.usher.node.cli.StandardOutput;
import io.usher.node.cli.UsageFailures;
import io.usher.node.command.local.ConfigurationFlags;
import io.usher.node.command.local.ProcessStarters;
import io.usher.node.process.ChildProcess;
import io.usher.node.web.OutboundProxy;
import io.usher.node.wire.HostNames;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Starts the command line and is the only place that ends the process. */
public final class Main {
    private Main() {}

    /**
     * Runs one command and exits with its code.
     *
     * @param arguments the command line without the program's name
     */
    public static void main(String[] arguments) {
        HostNames.followTheSystem();
        OutboundProxy.makeDirectTheDefault();
        ChildProcess.avoidSpawnHelper();
        StandardOutput output = new StandardOutput(new FileOutputStream(FileDescriptor.out));
        // The command line takes the stream from there, and detects the terminal's encoding.
        System.setOut(new PrintStream(output, true, Charset.defaultCharset()));
        String[] meant = withHelpAsOption(arguments);
        System.exit(run(commandLineFor(UsherCommand.ofProcess(), meant), output, meant));
    }

    /**
     * Runs one command.
     *
     * @param output where what the command line prints ends up
     * @return the exit code
     */
    static int run(CommandLine commandLine, StandardOutput output, String... arguments) {
        commandLine.setOut(tellingErrors(commandLine.getOut(), output));
        PrintWriter err = commandLine.getErr();
        try {
            return output.exitAfter(commandLine.execute(arguments), err);
        } catch (Error e) {
            // Picocli handles only exceptions, and the threads of a half-started service would keep the process alive.
            err.print("error: the command failed; " + Throwables.getStackTraceAsString(e));
            err.flush();
            return ExitCode.FAILED.code();
        }
    }

    /**
     * Runs one command in this JVM, for a tool that runs too many to start a JVM for each.
     *
     * @param output receives both standard output and standard error
     * @return the exit code
     */
    public static int run(PrintWriter output, String... arguments) {
        return run(System.getenv(), output, arguments);
    }

    /** The same with other environment variables than those of this process. */
    public static int run(Map<String, String> environment, PrintWriter output, String... arguments) {
        CommandEnvironment own = CommandEnvironment.ofProcess();
        UsherCommand root = new UsherCommand(
                new CommandEnvironment(environment, own.clock(), own.terminal()), ProcessStarters.ofThisBuild());
        return commandLineFor(root, arguments).setOut(output).setErr(output).execute(arguments);
    }

    /** {@code PrintStream} swallows write errors, so a writer on top of it would never report them. */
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
    static CommandLine commandLine(UsherCommand root) {
        return commandLine(root, UsherCommand.NAMES, List.of());
    }

    /**
     * Builds only the command that the arguments name, because picocli takes about a second to read the annotations of
     * all commands.
     */
    static CommandLine commandLineFor(UsherCommand root, String... arguments) {
        String first = arguments.length == 0 ? "" : arguments[0];
        if (first.equals("--version") || first.equals("-V")) {
            return commandLine(root, List.of(), List.of());
        }
        // A script for completion is about all the others.
        boolean isAlone = UsherCommand.NAMES.contains(first) && !first.equals(CompletionCommand.NAME);
        return isAlone
                ? commandLine(root, List.of(first), List.of(arguments).subList(1, arguments.length))
                : commandLine(root);
    }

    private static CommandLine commandLine(UsherCommand root, List<String> commands, List<String> arguments) {
        CommandLine commandLine = new CommandLine(root);
        commands.forEach(name -> commandLine.addSubcommand(name, UsherCommand.subcommand(name, arguments)));
        // Picocli would add its own warning about unbalanced quotes, which the converters already report.
        CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
        commandLine
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpAutoWidth(true)
                .setAbbreviatedOptionsAllowed(false)
                // A value such as @team is a text, even where a file of that name exists.
                .setExpandAtFiles(false)
                .setParameterExceptionHandler(new UsageFailures(root.surroundings()))
                .setExecutionExceptionHandler(new ExecutionFailures());
        ConfigurationFlags.addTo(commandLine);
        PlainConverters.addTo(commandLine);
        EnvironmentOptions.apply(commandLine, root.surroundings().environment());
        HelpLayout.apply(commandLine);
        RootHelp.apply(commandLine.getCommandSpec().usageMessage());
        commandLine.getCommandSpec().usageMessage().exitCodeList(ExitCode.forHelp());
        return commandLine;
    }
}
