package io.usher.core.decide;

import io.usher.core.command.CommandContext;
import io.usher.core.event.Event;
import io.usher.core.event.Event.ActionChanged;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.SessionChange;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.ActionId;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.ActionOutcome;
import io.usher.core.model.host.ActionState;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Cancels pending actions: their hosts must not execute them any more. Only an order to end a session that timed out
 * stands, as the session may have ended already or may still end.
 */
final class ActionCancellation {

    private final BrokerView view;
    private final CommandContext context;
    private final List<Event> events;

    /**
     * For one command.
     *
     * @param events events of the command so far; the results are added to them
     */
    ActionCancellation(BrokerView view, CommandContext context, List<Event> events) {
        this.view = view;
        this.context = context;
        this.events = events;
    }

    void timedOut(Action action) {
        settle(action, ActionState.TIMED_OUT, "");
        openUnlessRestarted(action);
        if (!action.kind().endsSession()) {
            withdraw(action);
        }
    }

    void failed(Action action, String reason) {
        settle(action, ActionState.FAILED, reason);
        openUnlessRestarted(action);
        withdraw(action);
    }

    /** A host that a schedule has closed until its restart, and that did not restart, would stay closed permanently. */
    private void openUnlessRestarted(Action action) {
        if (action.kind() == ActionKind.REBOOT) {
            latest(action.host())
                    .filter(host -> host.settings().logonControl() == LogonControl.DRAIN_UNTIL_RESTART)
                    .ifPresent(host -> events.addAll(new LogonDecider(view, context).reopening(List.of(host))));
        }
    }

    /** The host after the events of this command. */
    private Optional<Host> latest(HostId id) {
        for (int i = events.size() - 1; i >= 0; i--) {
            if (events.get(i) instanceof HostChanged changed
                    && changed.host().id().equals(id)) {
                return Optional.of(changed.host());
            }
        }
        return view.host(id);
    }

    void done(Action action) {
        settle(action, ActionState.DONE, "");
        withdraw(action);
    }

    /**
     * The host could not end sessions that were logged off without a recorded action: by a timeout, or by a schedule
     * for which there was no room or that ran at the first feature level. The timeout begins anew: it would order the
     * same again at once.
     *
     * @param sessions those of the host after the events of this command
     */
    void failed(ActionId order, Collection<Session> sessions) {
        sessions.stream()
                .filter(session -> session.state() != SessionState.ENDED)
                .filter(session -> session.status().hostKey().isPresent() && isOrdered(session, order))
                .map(this::notEnded)
                .forEach(session -> events.add(new SessionChanged(session, SessionChange.ACTION_WITHDRAWN)));
    }

    private Session notEnded(Session session) {
        Session left = session.with(session.status().notEnded(context.now()), context.position());
        if (!session.isPrelaunched()) {
            return left;
        }
        Duration hold = view.pool(session.seat().pool())
                .orElseThrow()
                .settings()
                .sessions()
                .prelaunchHold();
        return left.with(session.grant().heldUntil(context.now().plus(hold)), context.position());
    }

    /** Whether the report of the host proves that the action is done; all others show by their effects. */
    static boolean isDoneWhenSaid(Action action) {
        return action.kind() == ActionKind.MESSAGE || action.kind() == ActionKind.DISCONNECT;
    }

    private void settle(Action action, ActionState state, String reason) {
        events.add(
                new ActionChanged(action.settled(new ActionOutcome(state, reason, context.now(), context.position()))));
    }

    private void withdraw(Action action) {
        action.session()
                .flatMap(this::latest)
                .filter(session -> session.state() != SessionState.ENDED)
                .filter(session -> isOrdered(session, action.id()))
                .map(session -> session.with(session.status().withoutAction(), context.position()))
                .ifPresent(session -> events.add(new SessionChanged(session, SessionChange.ACTION_WITHDRAWN)));
    }

    /** The session after the events of this command. */
    private Optional<Session> latest(SessionId id) {
        for (int i = events.size() - 1; i >= 0; i--) {
            if (events.get(i) instanceof SessionChanged changed
                    && changed.session().id().equals(id)) {
                return Optional.of(changed.session());
            }
        }
        return view.session(id);
    }

    private static boolean isOrdered(Session session, ActionId id) {
        return session.status()
                .action()
                .filter(order -> order.requested().equals(id.requested()))
                .isPresent();
    }
}
