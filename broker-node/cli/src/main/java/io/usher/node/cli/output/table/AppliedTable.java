package io.usher.node.cli.output.table;

import io.usher.node.cli.output.IconText;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Table;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.SettingsChange;
import java.util.List;

/** What applying a file does, with a row for each setting that changes, and for each item of a list. */
public final class AppliedTable {
    private static final TableLayout<SettingsChange> NAMES = new TableLayout<>(SettingsChange::getObject, List.of());

    private AppliedTable() {}

    /** For the names of the objects alone. */
    public static TableLayout<SettingsChange> names() {
        return NAMES;
    }

    /** Objects that change. */
    public static Table of(List<SettingsChange> changes, Printer printer) {
        Table table = printer.table("OBJECT", "CHANGE", "SETTING", "BEFORE", "AFTER", "RESULT");
        changes.forEach(change -> add(change, table));
        return table;
    }

    private static void add(SettingsChange change, Table table) {
        String what = Wording.word(change.getChange());
        String result = change.getNote().isEmpty() ? Wording.word(change.getResult()) : change.getNote();
        if (change.getSettingsCount() == 0) {
            table.addTexts(change.getObject(), what, "", "", "", result);
        }
        for (SettingsChange.Setting setting : change.getSettingsList()) {
            List<String> before = lines(setting.getBefore(), setting.getBeforeItemsList());
            List<String> after = lines(setting.getAfter(), setting.getAfterItemsList());
            for (int i = 0; i < Math.max(before.size(), after.size()); i++) {
                table.addTexts(change.getObject(), what, setting.getKey(), line(before, i), line(after, i), result);
            }
        }
    }

    private static List<String> lines(String value, List<String> items) {
        return items.isEmpty() ? List.of(IconText.readable(value)) : items;
    }

    private static String line(List<String> lines, int index) {
        return index < lines.size() ? lines.get(index) : "";
    }
}
