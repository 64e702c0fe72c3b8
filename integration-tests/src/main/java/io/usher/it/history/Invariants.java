package io.usher.it.history;

import io.usher.core.model.LogPosition;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks what must hold after every command. Reads the sessions that a command changed. */
final class Invariants {

    static final String OVER_CAPACITY = "a host has more sessions than seats";
    static final String TWO_SESSIONS = "a user was given a second session";
    static final String WORK_DESTROYED = "a host was ordered to end a session that nobody asked to end";
    static final String FENCE_FELL = "a fence did not rise";

    private final Map<String, LogPosition> fences = new LinkedHashMap<>();

    List<Violation> check(List<ObservedChange> changes, ReplayedSite site) {
        List<Violation> violations = new ArrayList<>();
        for (ObservedChange change : changes) {
            Session session = change.session();
            boolean granted = change.change() == SessionEvent.Change.CHANGE_GRANTED;
            if (granted && site.isOverCapacity(session.getHost())) {
                violations.add(new Violation(OVER_CAPACITY, session.getHost() + " at " + change.position()));
            }
            if (granted) {
                site.secondSession(session)
                        .ifPresent(other -> violations.add(new Violation(
                                TWO_SESSIONS,
                                session.getUser() + " got " + session.getName() + " beside " + other + " at "
                                        + change.position())));
            }
            if (isOrderedOffUnasked(session)) {
                violations.add(new Violation(
                        WORK_DESTROYED,
                        session.getName() + ", " + session.getEndReason() + " at " + change.position()));
            }
            if (granted || change.change() == SessionEvent.Change.CHANGE_REGRANTED) {
                fenceFell(session).ifPresent(violations::add);
            }
        }
        return violations;
    }

    private static boolean isOrderedOffUnasked(Session session) {
        return session.getState() == Session.State.STATE_ENDED
                && session.getPendingAction() != Session.Action.ACTION_UNSPECIFIED
                && session.getEndReason() != Session.EndReason.END_REASON_ENDED_ON_REQUEST
                && session.getEndReason() != Session.EndReason.END_REASON_HOST_REMOVED;
    }

    private Optional<Violation> fenceFell(Session session) {
        LogPosition fence = LogPosition.parse(session.getFence());
        LogPosition before = fences.put(session.getUser(), fence);
        return before == null || fence.compareTo(before) > 0
                ? Optional.empty()
                : Optional.of(
                        new Violation(FENCE_FELL, session.getUser() + " was granted " + fence + " after " + before));
    }
}
