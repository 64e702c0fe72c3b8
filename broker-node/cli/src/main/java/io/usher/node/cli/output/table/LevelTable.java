package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.proto.v1.UpgradeSiteResponse.BrokerLevel;
import java.util.List;

/** What the brokers of a site support, in a table. */
public final class LevelTable {
    private static final TableLayout<BrokerLevel> VIEW = new TableLayout<>(
            level -> "brokers/" + level.getBroker(),
            List.of(
                    Column.of("BROKER", BrokerLevel::getBroker),
                    Column.of("VERSION", BrokerLevel::getVersion),
                    Column.of(
                            "SUPPORTS",
                            level -> level.getHighestFeatureLevel() == 0
                                    ? ""
                                    : "level " + level.getHighestFeatureLevel()),
                    Column.toned("READY", LevelTable::ready)));

    private LevelTable() {}

    public static TableLayout<BrokerLevel> view() {
        return VIEW;
    }

    private static Cell ready(BrokerLevel level) {
        if (!level.getError().isEmpty()) {
            return new Cell("NO-ANSWER", Cell.Tone.BAD);
        }
        return level.getHoldsBack() ? new Cell("TOO-OLD", Cell.Tone.ATTENTION) : new Cell("YES", Cell.Tone.GOOD);
    }
}
