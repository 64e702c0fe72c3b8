package io.usher.node.cli.report;

import com.google.protobuf.Message;
import io.usher.node.cli.output.Printer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Chooses CSV in place of the common formats. */
final class CsvOption {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--csv", description = "Print CSV. With -o json, each line is a JSON object.")
    private boolean csv;

    @Option(
            names = "--excel",
            description = "Print CSV for Excel: with a byte order mark, and times that it recognizes.")
    private boolean excel;

    <T extends Message> RowPrinter<T> printer(Printer printer, RowLayout<T> layout) {
        if ((csv || excel) && spec.commandLine().getParseResult().hasMatchedOption("--output")) {
            throw new ParameterException(
                    spec.commandLine(), "expected either " + (csv ? "--csv" : "--excel") + " or --output, found both");
        }
        // Output has the encoding of the locale, and the launcher replaces only ASCII by UTF-8.
        Charset encoding = Charset.defaultCharset();
        if (excel && !encoding.equals(StandardCharsets.UTF_8) && !encoding.equals(StandardCharsets.US_ASCII)) {
            throw new ParameterException(
                    spec.commandLine(), "--excel needs a UTF-8 locale, found " + encoding + "; set LC_ALL=C.UTF-8");
        }
        return new RowPrinter<>(printer, layout, csv || excel, excel);
    }
}
