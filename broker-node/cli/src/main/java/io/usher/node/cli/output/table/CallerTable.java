package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.CallerIdentity;
import java.util.List;
import java.util.stream.Collectors;

/** The identity that a broker sees for a caller. */
public final class CallerTable {
    private static final TableLayout<CallerIdentity> VIEW = new TableLayout<>(
            CallerIdentity::getIdentity,
            List.of(
                    Column.of("IDENTITY", CallerIdentity::getIdentity),
                    Column.of("ROLES", CallerTable::roles),
                    Column.of("ADDRESS", CallerIdentity::getAddress),
                    Column.of("NAMES", caller -> String.join(", ", caller.getNamesList()))));

    private CallerTable() {}

    public static TableLayout<CallerIdentity> view() {
        return VIEW;
    }

    private static String roles(CallerIdentity caller) {
        return caller.getRolesList().isEmpty()
                ? "none"
                : caller.getRolesList().stream().map(Wording::word).collect(Collectors.joining(", "));
    }
}
