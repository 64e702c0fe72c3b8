package io.usher.node.cli.output;

import com.google.common.collect.Iterables;
import com.google.protobuf.Message;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Help.ColorScheme;

/** Prints answers in the chosen format. For one thread. */
public final class Printer {
    private final PrintWriter out;
    private final OutputFormat format;
    private final boolean heads;
    private final ColorScheme colours;
    private final Summary summary;

    /** Whether and how {@link #summary} prints. */
    public enum Summary {
        /** A script may read the output. */
        NONE,
        /** A person reads what was changed. */
        CHANGE,
        /** A person reads what would be changed. */
        DRY_RUN
    }

    /**
     * Creates a printer.
     *
     * @param heads whether tables have a line of heads
     * @param colours how coloured cells look; without colour where the output is not a terminal
     */
    public Printer(PrintWriter out, OutputFormat format, boolean heads, ColorScheme colours, Summary summary) {
        this.out = out;
        this.format = format;
        this.heads = heads;
        this.colours = colours;
        this.summary = summary;
    }

    public OutputFormat format() {
        return format;
    }

    /** Whether people read the output: a table of either width. */
    public boolean isForPeople() {
        return format == OutputFormat.TABLE || format == OutputFormat.WIDE;
    }

    /** Whether programs read the output: messages as such. */
    public boolean isForPrograms() {
        return format == OutputFormat.JSON || format == OutputFormat.YAML;
    }

    /** Whether names alone are wanted. */
    public boolean isForNames() {
        return format == OutputFormat.NAME;
    }

    /** Prints several objects: a row each. */
    public <T> void list(Message response, List<T> objects, TableLayout<T> view) {
        switch (format) {
            case NAME -> objects.forEach(object -> name(view.name().apply(object)));
            case TABLE -> print(rows(objects, view.columns(false)));
            case WIDE -> print(rows(objects, view.columns(true)));
            case JSON, YAML -> message(response);
        }
        out.flush();
    }

    /** Prints one object: a line for each of its fields, with all of them in either table. */
    public <T> void one(Message response, T object, TableLayout<T> view) {
        switch (format) {
            case NAME -> name(view.name().apply(object));
            case TABLE, WIDE -> print(fields(object, view));
            case JSON, YAML -> message(response);
        }
        out.flush();
    }

    /** Prints that an object is gone: its name, or the answer as such. */
    public void removed(Message response, String name) {
        if (isForPrograms()) {
            message(response);
        } else {
            name(name);
        }
    }

    /** Prints the name of an object for scripts. A person gets the {@link #summary} instead. */
    public void name(String name) {
        if (!printsSummary()) {
            line(name);
        }
    }

    /**
     * Tells a person at a terminal what the command changed, or would change. Prints nothing for scripts.
     *
     * @param object the rest of the sentence, as in "pool office"
     */
    public void summary(ChangeVerb verb, String object) {
        if (printsSummary()) {
            line(verb.sentence(object, summary == Summary.DRY_RUN));
        }
    }

    /** Whether the output goes to a terminal, and no format for programs was asked for. */
    public boolean printsSummary() {
        return summary != Summary.NONE;
    }

    /** Prints a message as such; for people too it is then JSON. */
    public void message(Message message) {
        out.println(format == OutputFormat.YAML ? MessageText.yaml(message) : MessageText.json(message));
        out.flush();
    }

    /** Prints what two calls answered as one message; they have no field in common that is set in both. */
    public void message(Message first, Message second) {
        out.println(format == OutputFormat.YAML ? MessageText.yaml(first, second) : MessageText.json(first, second));
        out.flush();
    }

    /** Prints several messages as one array. */
    public void messages(List<? extends Message> messages) {
        out.println(format == OutputFormat.YAML ? MessageText.yamlArray(messages) : MessageText.jsonArray(messages));
        out.flush();
    }

    /** Prints a message of a stream: one line of JSON, or one document of YAML. */
    public void streamed(Message message) {
        out.println(format == OutputFormat.YAML ? "---\n" + MessageText.yaml(message) : MessageText.jsonLine(message));
        out.flush();
    }

    /**
     * Shows a stream until its reader is gone.
     *
     * @param show prints a message of it
     * @return throws a {@link ReaderGoneException} once the output cannot be written any more
     */
    public <T> Consumer<T> whileRead(Consumer<T> show) {
        return message -> {
            show.accept(message);
            if (out.checkError()) {
                throw new ReaderGoneException();
            }
        };
    }

    /** Prints a table that was made elsewhere; its first row holds the heads. */
    public void print(Table table) {
        text(table.render());
    }

    /** Prints one line for people. */
    public void line(String text) {
        out.println(text);
        out.flush();
    }

    /** Prints a text as it is, line ends and all. */
    public void raw(String text) {
        text(text);
    }

    public boolean hasHeads() {
        return heads;
    }

    void text(String text) {
        out.print(text);
        out.flush();
    }

    /** An empty table in the colours of this output. */
    public Table table() {
        return new Table(colours);
    }

    /** An empty table with heads, unless they are not wanted. */
    public Table table(String... names) {
        return heads ? table().addTexts(names) : table();
    }

    private <T> Table rows(List<T> objects, List<Column<T>> columns) {
        Table table = table(columns.stream().map(Column::head).toArray(String[]::new));
        for (T object : objects) {
            table.add(
                    columns.stream().map(column -> column.cell().apply(object)).toList());
        }
        return table;
    }

    private <T> Table fields(T object, TableLayout<T> view) {
        Table table = table();
        Iterable<Column<T>> details = Iterables.filter(
                view.details(), detail -> !detail.cell().apply(object).equals(Cell.of("")));
        for (Column<T> column : Iterables.concat(view.columns(true), details)) {
            table.add(List.of(Cell.of(column.head()), column.cell().apply(object)));
        }
        return table;
    }
}
