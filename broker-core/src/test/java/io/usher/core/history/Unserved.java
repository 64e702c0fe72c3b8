package io.usher.core.history;

import io.usher.core.command.Answer.InventoryTaken;
import io.usher.core.command.ReportInventory;
import io.usher.core.model.session.Session;

/** Users for whom nobody answered at a session host, which names their assignments by the fence. */
final class Unserved {

    private Unserved() {}

    /** Whether the host said in this step that it could not let the user in, to brokers that believe it. */
    static boolean isReported(Transition t, Session before) {
        return !t.isRepeated()
                && t.outcome().reply() instanceof InventoryTaken
                && t.step().command() instanceof ReportInventory inventory
                && inventory.host().equals(before.host())
                && before.grant().request().isPresent()
                && inventory.reports().stream()
                        .filter(report -> report.failure().isPresent())
                        .anyMatch(report -> report.action()
                                .requested()
                                .equals(before.grant().fence().position()));
    }
}
