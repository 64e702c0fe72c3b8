package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer.InventoryTaken;
import io.usher.core.event.SessionChange;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.session.EndReason;

/** An assignment ends no session, and no host is ordered to end one that the brokers only took to be over. */
final class OnlyRequestsEndRunningSessions implements Invariant {

    @Override
    public void check(Transition t) {
        if (t.isRepeated() || !t.view().featureLevel().covers(FeatureLevel.RETURNING_SESSIONS)) {
            return;
        }
        if (t.asked().isPresent()) {
            assertThat(t.sessions(SessionChange.ENDED)).isEmpty();
        }
        if (t.outcome().reply() instanceof InventoryTaken taken) {
            assertThat(taken.orders().stream()
                            .flatMap(order -> order.session().stream())
                            .flatMap(id -> Transition.session(t.after(), id).stream())
                            .flatMap(session -> session.status().endReason().stream()))
                    .as("why sessions that are ordered off have ended")
                    .isSubsetOf(EndReason.ENDED_ON_REQUEST, EndReason.HOST_REMOVED);
        }
    }
}
