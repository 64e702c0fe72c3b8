package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.node.wire.RuleText;
import io.usher.proto.v1.Folder;
import java.util.List;

/** Folders in tables. */
public final class FolderTable {

    private static final SettingColumns<Folder> SETTINGS = new SettingColumns<>(Folder.getDescriptor());
    private static final TableLayout<Folder> VIEW = SETTINGS.layout(
            Folder::getName,
            List.of(
                    Column.of("NAME", folder -> Wording.id(folder.getName())),
                    SETTINGS.of("PARENT"),
                    Column.toned("STATE", FolderTable::state),
                    Column.wide("RULES", folder -> RuleText.of(folder.getFilterRulesList(), folder.getDefaultEffect())),
                    SETTINGS.wide("MAINTENANCE-MESSAGE"),
                    Column.wide("ETAG", Folder::getEtag),
                    SETTINGS.of("DISPLAY-NAME")));

    private FolderTable() {}

    public static TableLayout<Folder> view() {
        return VIEW;
    }

    private static Cell state(Folder folder) {
        Cell.Tone tone = switch (folder.getState()) {
            case STATE_ENABLED -> Cell.Tone.GOOD;
            case STATE_MAINTENANCE -> Cell.Tone.ATTENTION;
            default -> Cell.Tone.NORMAL;
        };
        return new Cell(Wording.state(folder.getState()), tone);
    }
}
