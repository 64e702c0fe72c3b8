package io.usher.node.cli.output;

import java.util.ArrayList;
import java.util.List;

/**
 * A table that grows at the bottom and never ends: columns become wider when they have to, never narrower. It prints
 * its headers with the first row, so that an error does not follow an empty table.
 */
public final class StreamedTable {
    private final Printer printer;
    private final List<Integer> widths = new ArrayList<>();
    private final List<Cell> heads = new ArrayList<>();
    private boolean begun;

    /**
     * Creates a table that nothing is shown of yet.
     *
     * @param columns heads, each padded with blanks to the width that its column begins with
     */
    public StreamedTable(Printer printer, String... columns) {
        this.printer = printer;
        for (String column : columns) {
            heads.add(Cell.of(column.strip()));
            widths.add(column.length());
        }
    }

    /**
     * Prints the heads unless that was done, with room for the cells below them.
     *
     * @param texts one for each of the first columns, as long as those to come
     */
    public void begin(String... texts) {
        for (int i = 0; !begun && i < texts.length; i++) {
            widths.set(i, Math.max(widths.get(i), texts[i].length()));
        }
        begin();
    }

    /** Prints the heads unless that was done, to show that the watch works even without rows. */
    public void begin() {
        if (!begun && printer.hasHeads()) {
            printer.text(printer.table().render(List.of(heads), widths));
        }
        begun = true;
    }

    /** Prints a row. */
    public void add(List<Cell> row) {
        begin();
        for (int i = 0; i < row.size(); i++) {
            widths.set(i, Math.max(widths.get(i), row.get(i).text().length()));
        }
        printer.text(printer.table().render(List.of(row), widths));
    }
}
