package io.usher.core.history;

import io.usher.core.command.AssignSession;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.event.Event.QueueLeft;
import io.usher.core.history.NaivePlacement.Found;
import io.usher.core.model.LogTime;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.StateImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The queue as the documents tell it, looked through from the beginning. */
final class NaiveQueue {

    private static final int MAX_PER_USER = 8;

    private NaiveQueue() {}

    /** Who waits for a seat in a pool: first places before second ones, then in order of arrival. */
    static List<QueueEntry> of(StateImage image, PoolId pool) {
        List<QueueEntry> queue = new ArrayList<>();
        for (int turn = 0; queue.size() < image.waiting().entries().size() && turn < MAX_PER_USER; turn++) {
            for (QueueEntry entry : image.waiting().entries()) {
                if (entry.turn() == turn
                        && resource(image, entry).settings().pools().contains(pool)) {
                    queue.add(entry);
                }
            }
        }
        return queue;
    }

    /** The places that a user had before one, but for those that ended in a refusal; these count at the first level. */
    static int turn(Transition t, QueueEntry entry) {
        List<QueueEntry> own = t.before().waiting().entries().stream()
                .filter(place -> place.user().equals(entry.user()))
                .toList();
        int turn = own.stream()
                .filter(place -> place.id().equals(entry.id()))
                .findFirst()
                .map(QueueEntry::turn)
                .orElse(own.size());
        for (QueueLeft left : t.events(QueueLeft.class)) {
            boolean isEarlier = own.contains(left.entry()) && left.entry().id().compareTo(entry.id()) < 0;
            if (isEarlier && left.outcome() instanceof Refusal) {
                turn--;
            }
        }
        return turn;
    }

    /** Who would have to be passed over if the asker got a seat of the pool. */
    static Optional<QueueEntry> overtaken(StateImage image, PoolId pool, UserName user, Resource wanted) {
        for (QueueEntry entry : of(image, pool)) {
            if (entry.user().equals(user) && entry.resource().equals(wanted.id())) {
                return Optional.empty();
            }
            boolean isServed = NaiveLabels.suitable(image, pool, resource(image, entry), entry.user()).stream()
                    .anyMatch(Found::mayTakeTheSession);
            if (isServed
                    && ownSession(image, entry, image.now()).isEmpty()
                    && !hasOwnHost(image, entry)
                    && !new NaiveLimits(image, entry.user(), resource(image, entry)).userIsKeptFrom(pool)) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** The first who can go to a session of their own in the pool, with no ticket for it out, or to their own host. */
    static Optional<QueueEntry> returning(StateImage image, PoolId pool, LogTime now) {
        for (QueueEntry entry : of(image, pool)) {
            Optional<Session> own = ownSession(image, entry, now);
            Optional<Session> usable = own.or(() ->
                    NaiveLaunches.fallback(image, AssignSession.of(entry.sessionRequest()), resource(image, entry)));
            if (usable.isPresent() && usable.get().seat().pool().equals(pool)) {
                boolean isArriving = !usable.get().grant().redeemed()
                        && usable.get().grant().expires().compareTo(now) >= 0;
                boolean isShown = usable.get().state() != SessionState.LOST;
                if (isShown && !isArriving && !usable.get().isLoggingOff()) {
                    return Optional.of(entry);
                }
            }
            if (own.isEmpty() && isOwnHostFree(image, entry, pool)) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** Such a one waits for that host alone, open or not. */
    private static boolean hasOwnHost(StateImage image, QueueEntry entry) {
        AssignSession again = AssignSession.of(entry.sessionRequest());
        Resource wanted = resource(image, entry);
        return !NaiveBindings.isNameless(image, again, wanted)
                && NaiveBindings.own(image, again, wanted).isPresent();
    }

    private static boolean isOwnHostFree(StateImage image, QueueEntry entry, PoolId pool) {
        AssignSession again = AssignSession.of(entry.sessionRequest());
        Resource wanted = resource(image, entry);
        return !NaiveBindings.isNameless(image, again, wanted)
                && !new NaiveLimits(image, entry.user(), wanted).userIsKeptFrom(pool)
                && NaiveBindings.own(image, again, wanted)
                        .filter(binding -> binding.pool().equals(pool))
                        .map(binding -> NaiveAssignment.atOwn(image, binding.host(), wanted, entry.user()))
                        .filter(NaiveAssignment.AtOwnHost.class::isInstance)
                        .isPresent();
    }

    /** The session that asking again would give. */
    private static Optional<Session> ownSession(StateImage image, QueueEntry entry, LogTime now) {
        return NaiveAssignment.existing(image, AssignSession.of(entry.sessionRequest()), resource(image, entry), now);
    }

    /** Whether seats of the pool are free and others come first. */
    static boolean isAwaited(StateImage image, PoolId pool, AssignSession command) {
        Resource wanted = image.resources().stream()
                .filter(found -> found.id().equals(command.resource()))
                .findFirst()
                .orElseThrow();
        boolean isFree = NaivePlacement.search(image, pool).stream().anyMatch(Found::mayTakeTheSession);
        return isFree && overtaken(image, pool, command.user(), wanted).isPresent();
    }

    /** Whether the user may not take another place; the other bounds are beyond a history. */
    static boolean isFull(StateImage image, AssignSession command) {
        List<QueueEntry> own = image.waiting().entries().stream()
                .filter(entry -> entry.user().equals(command.user()))
                .sorted(Comparator.comparing(QueueEntry::id))
                .toList();
        return own.size() >= MAX_PER_USER
                && own.stream().noneMatch(entry -> entry.resource().equals(command.resource()));
    }

    static boolean isTimedOut(QueueLeft left) {
        return left.outcome() instanceof Refusal refusal && refusal.reason() == RefusalReason.WAIT_TIMED_OUT;
    }

    private static Resource resource(StateImage image, QueueEntry entry) {
        return image.resources().stream()
                .filter(found -> found.id().equals(entry.resource()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("resource " + entry.resource() + " is waited for and gone"));
    }
}
