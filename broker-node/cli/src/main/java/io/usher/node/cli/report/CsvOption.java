package io.usher.node.cli.report;

import com.google.protobuf.Message;
import io.usher.node.cli.output.Printer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Chooses CSV in place of the common formats. */
final class CsvOption {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--csv", description = "Print CSV for a spreadsheet. With -o json, each line is a JSON object.")
    private boolean csv;

    <T extends Message> RowPrinter<T> printer(Printer printer, RowLayout<T> layout) {
        if (csv && spec.commandLine().getParseResult().hasMatchedOption("--output")) {
            throw new ParameterException(spec.commandLine(), "expected either --csv or --output, found both");
        }
        return new RowPrinter<>(printer, layout, csv);
    }
}
