package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.event.Event.ActionChanged;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.ActionId;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.ActionState;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.StateImage;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What becomes of an action is known once and never changes, and it is true. None that is pending is forgotten. */
final class ActionsAreSettledOnce implements Invariant {

    /** By the time of the report, the user may have left the session, which then waits for the next arrival. */
    private final Set<ActionId> withUser = new HashSet<>();

    @Override
    public void check(Transition t) {
        SortedMap<ActionId, Action> before = new TreeMap<>();
        t.before().actions().forEach(action -> before.put(action.id(), action));
        SortedMap<ActionId, Action> after = new TreeMap<>();
        t.after().actions().forEach(action -> after.put(action.id(), action));
        Stream.concat(
                        before.values().stream().filter(Action::isPending),
                        t.events(ActionChanged.class).stream().map(ActionChanged::action))
                .filter(action -> hasUser(action, t.before()) || hasUser(action, t.after()))
                .forEach(action -> withUser.add(action.id()));
        t.events(ActionChanged.class).forEach(event -> {
            Action action = event.action();
            Optional<Action> known = Optional.ofNullable(before.get(action.id()));
            known.ifPresent(earlier -> assertThat(earlier.isPending())
                    .as("%s pending before", action.id())
                    .isTrue());
            if (known.isEmpty()) {
                assertThat(action.id().isOf(t.step().position())).isTrue();
            }
            if (action.outcome().state() == ActionState.DONE) {
                requireTrue(action, t);
            }
        });
        before.values().stream()
                .filter(Action::isPending)
                .forEach(action -> assertThat(after).containsKey(action.id()));
        after.values().stream().filter(Action::isPending).forEach(action -> requireAlive(action, t));
    }

    /** Whatever is done shows, but for a message. */
    private void requireTrue(Action action, Transition t) {
        if (action.kind().endsSession()) {
            assertThat(session(action, t).map(Session::state)).contains(SessionState.ENDED);
        } else if (action.kind() == ActionKind.REBOOT) {
            assertThat(t.events(HostChanged.class))
                    .anyMatch(event -> event.host().id().equals(action.host()));
        } else {
            assertThat(withUser)
                    .as("actions whose user has been in the session")
                    .contains(action.id());
        }
    }

    private static boolean hasUser(Action action, StateImage image) {
        return action.session()
                .flatMap(id -> Transition.session(image, id))
                .filter(session -> session.state() != SessionState.PENDING)
                .isPresent();
    }

    private static void requireAlive(Action action, Transition t) {
        assertThat(Transition.host(t.after(), action.host())).isPresent();
        action.session()
                .ifPresent(id -> assertThat(t.after().sessions())
                        .anyMatch(session -> session.id().equals(id)));
    }

    private static Optional<Session> session(Action action, Transition t) {
        return Transition.session(t.after(), action.session().orElseThrow());
    }
}
