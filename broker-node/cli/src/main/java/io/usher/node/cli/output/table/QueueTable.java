package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.QueueEntry;
import java.time.Instant;
import java.util.List;

/** Queue entries in tables. */
public final class QueueTable {
    private QueueTable() {}

    /** Returns the layout, with times relative to {@code now}. */
    public static TableLayout<QueueEntry> at(Instant now) {
        return new TableLayout<>(
                QueueEntry::getName,
                List.of(
                        Column.of("NAME", entry -> Wording.id(entry.getName())),
                        Column.of("POSITION", entry -> Integer.toString(entry.getPosition())),
                        Column.of("USER", QueueEntry::getUser),
                        Column.of("RESOURCE", entry -> Wording.id(entry.getResource())),
                        Column.of("WAITS", entry -> Wording.age(entry.getEnterTime(), now)),
                        Column.of("GIVES-UP", entry -> Wording.until(entry.getDeadline(), now)),
                        Column.wide("STARTING-HOST", entry -> Wording.id(entry.getStartingHost())),
                        Column.wide("FAILED-HOST", entry -> Wording.id(entry.getFailedHost())),
                        Column.wide("TURN", entry -> Integer.toString(entry.getTurn() + 1)),
                        Column.wide("CLIENT", QueueEntry::getClientName),
                        Column.wide("ADDRESS", QueueEntry::getClientAddress)));
    }
}
