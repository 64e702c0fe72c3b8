package io.usher.node.cli.option;

import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import java.util.Optional;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** How the answer is printed. */
public final class OutputOptions {
    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: ${COMPLETION-CANDIDATES}. Default: table; after a change, a summary on a"
                    + " terminal and name otherwise.")
    private Optional<OutputFormat> format = Optional.empty();

    @Option(names = "--no-headers", description = "Omit the headers of tables.")
    private boolean noHeaders;

    /**
     * Creates the printer for an answer.
     *
     * @param defaultFormat the format unless another one was asked for
     */
    public Printer printer(CommandSpec spec, OutputFormat defaultFormat, boolean isDryRun) {
        boolean isTerminal = CommandEnvironment.of(spec).terminal().isInteractive();
        // Colour only on a terminal, and not if NO_COLOR or TERM=dumb forbid it, which picocli checks.
        boolean colour = isTerminal
                && Ansi.AUTO.enabled()
                && spec.commandLine().getColorScheme().ansi() != Ansi.OFF;
        boolean isForPerson = isTerminal
                && format.map(given -> given == OutputFormat.TABLE || given == OutputFormat.WIDE)
                        .orElse(true);
        Printer.Summary summary = isDryRun ? Printer.Summary.DRY_RUN : Printer.Summary.CHANGE;
        return new Printer(
                spec.commandLine().getOut(),
                format.orElse(defaultFormat),
                !noHeaders,
                picocli.CommandLine.Help.defaultColorScheme(colour ? Ansi.ON : Ansi.OFF),
                isForPerson ? summary : Printer.Summary.NONE);
    }

    /** Creates the printer of a command that has no output options. */
    public static Printer defaultPrinter(CommandSpec spec) {
        return new OutputOptions().printer(spec, OutputFormat.TABLE, false);
    }
}
