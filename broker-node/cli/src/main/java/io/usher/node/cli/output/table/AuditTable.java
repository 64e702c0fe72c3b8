package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.StreamedTable;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.AuditEntry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who changed what, in tables. */
public final class AuditTable {
    private static final int MAX_PER_LINE = 3;

    private static final TableLayout<AuditEntry> VIEW = new TableLayout<>(
            AuditEntry::getPosition,
            List.of(
                    Column.of("TIME", entry -> Wording.time(entry.getAuditTime())),
                    Column.of("REVISION", entry -> entry.getPosition().replaceFirst("-.*", "")),
                    Column.of("WHO", AuditTable::who),
                    Column.wide(
                            "ROLES",
                            entry -> entry.getRolesList().stream()
                                    .map(Wording::word)
                                    .collect(Collectors.joining(","))),
                    Column.of("FROM", AuditEntry::getAddress),
                    Column.wide("BROKER", AuditEntry::getBroker),
                    Column.of("COMMAND", AuditTable::command),
                    Column.of("CHANGES", AuditTable::changes),
                    Column.wide(
                            "HASH",
                            entry -> entry.getHash()
                                    .substring(0, Math.min(16, entry.getHash().length())))));

    private AuditTable() {}

    public static TableLayout<AuditEntry> view() {
        return VIEW;
    }

    /** Entries as they come. */
    public static final class Streamed {
        private final Printer printer;
        private final Optional<StreamedTable> table;

        public Streamed(Printer printer) {
            this.printer = printer;
            this.table = printer.isForPeople()
                    ? Optional.of(new StreamedTable(
                            printer, "TIME                ", "WHO                  ", "COMMAND        ", "CHANGES"))
                    : Optional.empty();
        }

        /** Shows that changes are listened for. */
        public void begin() {
            table.ifPresent(StreamedTable::begin);
        }

        /** Shows one. */
        public void show(AuditEntry entry) {
            if (printer.format() == OutputFormat.NAME) {
                printer.line(entry.getPosition());
            } else if (table.isPresent()) {
                table.get()
                        .add(List.of(
                                Cell.of(Wording.time(entry.getAuditTime())),
                                Cell.of(who(entry)),
                                Cell.of(command(entry)),
                                Cell.of(changes(entry))));
            } else {
                printer.streamed(entry);
            }
        }
    }

    private static String command(AuditEntry entry) {
        return entry.getReverts().isEmpty()
                ? entry.getCommand()
                : entry.getCommand() + " (reverts " + entry.getReverts().replaceFirst("-.*", "") + ")";
    }

    private static String who(AuditEntry entry) {
        return entry.getIdentity().isEmpty() ? "the brokers" : entry.getIdentity();
    }

    /** The first objects, with their changed settings unless they are new or gone. */
    private static String changes(AuditEntry entry) {
        List<String> objects = entry.getChangesList().stream()
                .map(AuditEntry.Change::getObject)
                .distinct()
                .toList();
        String summary = objects.stream()
                .limit(MAX_PER_LINE)
                .map(object -> object + settings(entry, object))
                .collect(Collectors.joining("; "));
        int others = objects.size() - MAX_PER_LINE;
        if (entry.getHasMore()) {
            return summary + " and more";
        }
        return others > 0 ? summary + " and " + others + " more" : summary;
    }

    private static String settings(AuditEntry entry, String object) {
        List<AuditEntry.Detail> own = entry.getDetailsList().stream()
                .filter(detail -> detail.getObject().equals(object))
                .toList();
        boolean isWhole = own.size() > MAX_PER_LINE
                && own.stream()
                        .allMatch(detail -> detail.getBefore().isEmpty()
                                || detail.getAfter().isEmpty());
        return isWhole || own.isEmpty()
                ? ""
                : own.stream().map(AuditTable::text).collect(Collectors.joining(", ", " ", ""));
    }

    private static String text(AuditEntry.Detail detail) {
        String values = Stream.of(detail.getBefore(), detail.getAfter())
                .filter(value -> !value.isEmpty())
                .collect(Collectors.joining(" -> "));
        return detail.getLabel() + ": " + values.replace("\n", " / ");
    }
}
