package io.usher.node.cli.output;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How one kind of object is shown.
 *
 * @param name the resource name of an object
 * @param columns in the order of a wide table
 * @param details further rows of a single object, which it has only if they are not empty
 */
public record TableLayout<T>(Function<T, String> name, List<Column<T>> columns, List<Column<T>> details) {
    public TableLayout {
        columns = List.copyOf(columns);
        details = List.copyOf(details);
    }

    public TableLayout(Function<T, String> name, List<Column<T>> columns) {
        this(name, columns, List.of());
    }

    /** The same without these columns. */
    public TableLayout<T> without(String... heads) {
        return new TableLayout<>(
                name,
                columns.stream()
                        .filter(column -> !List.of(heads).contains(column.head()))
                        .toList(),
                details);
    }

    /** The same with fewer columns in the wide table. */
    public TableLayout<T> withWide(String... heads) {
        return new TableLayout<>(
                name,
                columns.stream()
                        .filter(column -> !column.wide() || List.of(heads).contains(column.head()))
                        .toList());
    }

    /** The same layout with one more detail. */
    public TableLayout<T> withDetail(Column<T> detail) {
        return new TableLayout<>(
                name,
                columns,
                Stream.concat(details.stream(), Stream.of(detail)).toList());
    }

    public List<Column<T>> columns(boolean wide) {
        return columns.stream().filter(column -> wide || !column.wide()).toList();
    }
}
