package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Decision;
import java.util.List;
import java.util.stream.Collectors;

/** Decisions in tables. */
public final class DecisionTable {
    private static final TableLayout<Decision> VIEW = new TableLayout<>(
            Decision::getName,
            List.of(
                    Column.of("DECISION", decision -> Wording.id(decision.getName())),
                    Column.of("TIME", decision -> Wording.time(decision.getDecisionTime())),
                    Column.of("USER", Decision::getUser),
                    Column.of("RESOURCE", decision -> Wording.id(decision.getResource())),
                    Column.of("RULE", decision -> Wording.word(decision.getRule())),
                    Column.of("HOST", decision -> Wording.id(decision.getChosenHost())),
                    Column.of("LIMITS", DecisionTable::limits)));

    private DecisionTable() {}

    public static TableLayout<Decision> view() {
        return VIEW;
    }

    private static String limits(Decision decision) {
        return decision.getLimitsList().stream().map(Wording::limit).collect(Collectors.joining("; "));
    }
}
