package io.usher.node.cli.report;

import com.google.protobuf.Message;
import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.StreamedTable;
import io.usher.node.wire.Reports;
import java.util.Comparator;
import java.util.List;

/** Prints a report page by page, so that its length does not matter. For one thread. */
final class RowPrinter<T extends Message> {
    private final Printer printer;
    private final RowLayout<T> layout;
    private final boolean isCsv;
    private final boolean isForExcel;
    private final List<Column<T>> columns;
    private final StreamedTable table;
    private boolean hasBegun;

    RowPrinter(Printer printer, RowLayout<T> layout, boolean isCsv, boolean isForExcel) {
        this.printer = printer;
        this.layout = layout;
        this.isCsv = isCsv;
        this.isForExcel = isForExcel;
        this.columns = layout.table().stream()
                .filter(column -> !column.wide() || printer.format() == OutputFormat.WIDE)
                .toList();
        this.table =
                new StreamedTable(printer, columns.stream().map(Column::head).toArray(String[]::new));
    }

    /** Throws {@link ReaderGoneException} once the output cannot be written any more. */
    void print(List<T> page) {
        printer.<List<T>>whileRead(this::show).accept(page);
    }

    private void show(List<T> page) {
        if (isCsv) {
            printCsv(page);
        } else if (printer.isForPeople()) {
            printTable(page);
        } else if (printer.isForNames()) {
            page.forEach(row -> printer.line(layout.name().apply(row)));
        } else {
            page.forEach(printer::streamed);
        }
        hasBegun = true;
    }

    private void printCsv(List<T> page) {
        StringBuilder text = new StringBuilder(isForExcel && !hasBegun ? "\uFEFF" : "");
        if (!hasBegun && printer.hasHeads()) {
            text.append(Csv.line(layout.csv().stream().map(Reports.Field::name).toList()));
        }
        for (T row : page) {
            text.append(Csv.line(layout.cells(row, isForExcel)));
        }
        printer.raw(text.toString());
    }

    private void printTable(List<T> page) {
        table.begin(columns.stream()
                .map(column -> page.stream()
                        .map(row -> column.cell().apply(row).text())
                        .max(Comparator.comparingInt(String::length))
                        .orElse(""))
                .toArray(String[]::new));
        for (T row : page) {
            table.add(columns.stream()
                    .<Cell>map(column -> column.cell().apply(row))
                    .toList());
        }
    }
}
