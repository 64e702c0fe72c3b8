package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Action;
import java.time.Instant;
import java.util.List;

/** Actions in tables. */
public final class ActionTable {
    private ActionTable() {}

    /** Returns the layout, with ages relative to {@code now}. */
    public static TableLayout<Action> at(Instant now) {
        return new TableLayout<>(
                Action::getName,
                List.of(
                        Column.of("NAME", action -> Wording.id(action.getName())),
                        Column.of("ACTION", action -> Wording.word(action.getKind())),
                        Column.of("SESSION", action -> Wording.id(action.getSession())),
                        Column.of("USER", Action::getUser),
                        Column.of("HOST", action -> Wording.id(action.getHost())),
                        Column.toned("STATE", ActionTable::state),
                        Column.of("SINCE", action -> Wording.age(action.getStateTime(), now)),
                        Column.of("REASON", Action::getReason),
                        Column.wide("TITLE", Action::getTitle),
                        Column.wide("TEXT", Action::getText),
                        Column.wide("EXPIRES", action -> Wording.time(action.getExpireTime())),
                        Column.wide("REVISION", action -> Long.toString(action.getRevision()))));
    }

    private static Cell state(Action action) {
        Cell.Tone tone = switch (action.getState()) {
            case STATE_DONE -> Cell.Tone.GOOD;
            case STATE_PENDING -> Cell.Tone.ATTENTION;
            case STATE_FAILED, STATE_TIMED_OUT -> Cell.Tone.BAD;
            default -> Cell.Tone.NORMAL;
        };
        return new Cell(Wording.state(action.getState()), tone);
    }
}
