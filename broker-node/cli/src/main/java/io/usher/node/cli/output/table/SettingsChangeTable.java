package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.SettingsChange;
import java.util.List;

/** What copying settings does, in a table. */
public final class SettingsChangeTable {
    private static final TableLayout<SettingsChange> VIEW = new TableLayout<>(
            SettingsChange::getObject,
            List.of(
                    Column.of("OBJECT", SettingsChange::getObject),
                    Column.of("CHANGE", change -> Wording.word(change.getChange())),
                    Column.of("WHAT", SettingsChangeTable::what),
                    Column.of("RESULT", change -> Wording.word(change.getResult()))));

    private SettingsChangeTable() {}

    public static TableLayout<SettingsChange> view() {
        return VIEW;
    }

    private static String what(SettingsChange change) {
        return change.getNote().isEmpty() ? String.join(", ", change.getFieldsList()) : change.getNote();
    }
}
