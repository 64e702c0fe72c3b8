package io.usher.core.decide.assignment;

import io.usher.core.command.Answer.Queued;
import io.usher.core.command.AssignSession;
import io.usher.core.command.CommandContext;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event.DecisionRecorded;
import io.usher.core.event.Event.QueueEntryChanged;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.model.session.QueueTimes;
import io.usher.core.model.session.SessionRequest;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.List;
import java.util.Optional;

/** Rules for entering the queue: a user has one place for a resource, and a repeated request keeps it. */
final class QueueAdmission {

    private final BrokerView view;
    private final CommandContext context;

    QueueAdmission(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    /** The place where a user waits for a resource. */
    static Optional<QueueEntry> placeOf(BrokerView view, UserName user, ResourceId resource) {
        for (QueueEntry entry : view.queueEntriesOf(user)) {
            if (entry.resource().equals(resource)) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** Whether a session is prelaunched. A user who waits for it gets the ticket, and works in it. */
    static boolean isAhead(BrokerView view, AssignSession command) {
        return command.prelaunch()
                && !(view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                        && placeOf(view, command.user(), command.resource()).isPresent());
    }

    /**
     * Takes a place, or keeps the user's present one.
     *
     * @param command of a user who may wait
     * @param decision that there is no seat
     */
    Ruling enter(AssignSession command, Resource resource, Decision decision) {
        Optional<QueueEntry> place = placeOf(view, command.user(), command.resource());
        if (place.isPresent()) {
            return queued(kept(place.get(), command), decision);
        }
        List<QueueEntry> own = view.queueEntriesOf(command.user());
        if (own.size() >= Limits.QUEUE_OF_USER) {
            return full(command, "user " + command.user(), Limits.QUEUE_OF_USER);
        }
        if (view.queueEntries().size() >= Limits.QUEUE) {
            return full(command, "site", Limits.QUEUE);
        }
        Optional<PoolId> crowded = resource.settings().pools().stream()
                .filter(pool -> view.queueOf(pool).size() >= Limits.QUEUE_OF_POOL)
                .findFirst();
        if (crowded.isPresent()) {
            return full(command, "pool " + crowded.get(), Limits.QUEUE_OF_POOL);
        }
        QueueEntry entry = new QueueEntry(
                new QueueEntryId(context.position()),
                command.sessionRequest(),
                own.size(),
                QueueTimes.from(context.now(), command.mayWait().orElseThrow()),
                context.request());
        return queued(entry, decision);
    }

    /** A repeated request updates the client of the place; at feature level 1 the first client stays. */
    private QueueEntry kept(QueueEntry place, AssignSession command) {
        SessionRequest request = view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                ? command.sessionRequest()
                : place.sessionRequest();
        return place.prolonged(context.now(), command.mayWait().orElseThrow(), request);
    }

    private static Ruling queued(QueueEntry entry, Decision decision) {
        return Ruling.answer(
                new Queued(entry.id(), entry.times().deadline()),
                new QueueEntryChanged(entry),
                new DecisionRecorded(decision));
    }

    private static Ruling full(AssignSession command, String queue, int bound) {
        return Ruling.refuse(RefusalReason.QUEUE_FULL, "resource", command.resource(), "queue", queue, "bound", bound);
    }
}
