package io.usher.node.api.membership;

import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.RegisterBroker;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.state.Limits;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.RetryDelays;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.mapping.BrokerMapping;
import io.usher.node.primary.JoiningBrokers;
import io.usher.node.primary.JoiningBrokers.JoiningBroker;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.GroupControl;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.AddBrokerResponse;
import io.usher.proto.v1.AddBrokerResponse.State;
import io.usher.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds brokers to the Raft group, on the primary: each has to catch up before it becomes a member. Additions in
 * progress are remembered only here; after a change of the primary, a repeated request continues from the current state
 * of the group. Thread-safe.
 */
public final class BrokerAddition {

    /** An answer with the progress is sent before the deadline. */
    private static final Duration BEFORE_THE_DEADLINE = Duration.ofMillis(500);
    /**
     * A joining broker reports every second that it waits, or every three if one of the brokers it asks does not
     * answer; a new primary does not know it yet.
     */
    private static final Duration TO_BE_HEARD_OF = Duration.ofSeconds(5);

    /** A joining broker registers itself with the site every second once it follows. */
    private static final Duration TO_REGISTER = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(BrokerAddition.class);

    private final GroupControl control;
    private final JoiningBrokers joiningBrokers;
    private final Map<Addition, CompletableFuture<State>> underWay = new ConcurrentHashMap<>();

    /**
     * A repeated request joins the addition in progress; a request for the other kind, with or without a vote, has to
     * wait for its end.
     */
    private record Addition(BrokerId id, boolean standby) {}

    /** @param joiningBrokers the brokers that wait */
    public BrokerAddition(GroupControl control, JoiningBrokers joiningBrokers) {
        this.control = control;
        this.joiningBrokers = joiningBrokers;
    }

    public List<JoiningBroker> waiting() {
        return joiningBrokers.all();
    }

    /**
     * Adds a waiting broker, and answers with the progress.
     *
     * @param standby whether the broker is to follow without a vote
     */
    public CompletionStage<AddBrokerResponse> admit(Call call, BrokerId id, boolean standby) {
        return call.read(Freshness.LINEARIZABLE, view -> new Known(view.broker(id), view.featureLevel()))
                .thenCompose(known -> {
                    known.value().broker().ifPresent(BrokerAddition::refuseRemoved);
                    FeatureLevel level = known.value().level();
                    boolean isMember = control.members().find(id).isPresent();
                    return isMember
                            ? nothing()
                            : heardOf(id, Deadline.after(TO_BE_HEARD_OF), call.deadline())
                                    .thenRun(() -> refuseTooOld(id, level));
                })
                .thenCompose(ready -> untilNear(call.deadline(), begun(call, id, standby)))
                .thenCompose(state -> answer(call, id, state));
    }

    private record Known(Optional<BrokerProfile> broker, FeatureLevel level) {}

    /** The site itself refuses such a broker; this one reported before the feature level was raised. */
    private void refuseTooOld(BrokerId id, FeatureLevel level) {
        joiningBrokers
                .find(id)
                .filter(joiner -> !joiner.highest().covers(level))
                .ifPresent(joiner -> {
                    throw ApiException.of(
                            ErrorReason.ERROR_REASON_BROKER_TOO_OLD,
                            new Detail("broker", id.value()),
                            new Detail("highest", joiner.highest().toString()),
                            new Detail("level", level.toString()));
                });
    }

    static void refuseRemoved(BrokerProfile broker) {
        if (!broker.isMember()) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_BROKER_REMOVED,
                    new Detail("broker", broker.id().value()));
        }
    }

    private CompletionStage<Void> heardOf(BrokerId id, Deadline waitLimit, Deadline deadline) {
        boolean isOver = waitLimit.isOver() || deadline.remaining().compareTo(BEFORE_THE_DEADLINE) < 0;
        return isOver || joiningBrokers.find(id).isPresent()
                ? nothing()
                : RetryDelays.shortly().thenCompose(waited -> heardOf(id, waitLimit, deadline));
    }

    private CompletableFuture<State> begun(Call call, BrokerId id, boolean standby) {
        Addition addition = new Addition(id, standby);
        CompletableFuture<State> state = underWay.computeIfAbsent(
                addition, key -> begin(call, id, standby).toCompletableFuture());
        CompletionStage<State> end = state;
        end.whenComplete((done, failure) -> underWay.remove(addition, state));
        return state;
    }

    private CompletionStage<State> begin(Call call, BrokerId id, boolean standby) {
        GroupMembers members = control.members();
        State state = standby ? State.STATE_STANDBY : State.STATE_VOTING;
        if (members.find(id).isPresent()) {
            refuseOther(members.isStandby(id), standby, id);
            return CompletableFuture.completedFuture(state);
        }
        JoiningBroker joiner = joiner(id);
        Peer peer = roomFor(joiner, members);
        return (standby ? control.addStandby(peer) : control.add(peer))
                .thenCompose(done -> answerFor(call.until(Deadline.after(TO_REGISTER)), id))
                .thenApply(done -> state);
    }

    /**
     * Once it follows, the broker registers itself with the site within a second, but only this primary knows who added
     * it. The broker is added even if that cannot be recorded.
     */
    private static CompletionStage<Void> answerFor(Call call, BrokerId id) {
        CompletionStage<Void> recorded = registered(call, id)
                .thenCompose(found -> found.isEmpty()
                        ? nothing()
                        : call.submit(found.get()).thenAccept(committed -> LOG.debug("{} answers for it", id)));
        return recorded.exceptionally(failure -> {
            LOG.debug("could not record who added broker {}", id, failure);
            return null;
        });
    }

    /**
     * Returns the broker's own registration, to be repeated in the name of the caller who added it; empty if it is not
     * known.
     */
    private static CompletionStage<Optional<RegisterBroker>> registered(Call call, BrokerId id) {
        return call.read(Freshness.LINEARIZABLE, view -> view.broker(id)).thenCompose(found -> {
            boolean isKept = call.origin().isPresent();
            Optional<RegisterBroker> recorded = found.value().map(BrokerAddition::again);
            return isKept && recorded.isEmpty() && !call.deadline().isOver()
                    ? RetryDelays.shortly().thenCompose(waited -> registered(call, id))
                    : CompletableFuture.completedFuture(recorded.filter(known -> isKept));
        });
    }

    private static RegisterBroker again(BrokerProfile broker) {
        return new RegisterBroker(broker.id(), broker.apiAddress(), broker.ticketKey(), broker.version());
    }

    private static void refuseOther(boolean isStandby, boolean wanted, BrokerId id) {
        if (isStandby != wanted) {
            throw ApiException.of(
                    isStandby
                            ? ErrorReason.ERROR_REASON_BROKER_IS_STANDBY
                            : ErrorReason.ERROR_REASON_BROKER_NOT_STANDBY,
                    new Detail("broker", id.value()));
        }
    }

    private static Peer roomFor(JoiningBroker joiner, GroupMembers members) {
        if (members.all().size() >= Limits.BROKERS) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_TOO_MANY,
                    new Detail("kind", "brokers"),
                    new Detail("bound", String.valueOf(Limits.BROKERS)));
        }
        return joiner.peer();
    }

    private JoiningBroker joiner(BrokerId id) {
        Optional<JoiningBroker> found = joiningBrokers.find(id);
        return found.orElseThrow(() -> {
            String waiting = joiningBrokers.all().stream()
                    .map(joiner -> joiner.peer().id().value())
                    .collect(Collectors.joining(", "));
            return ApiException.of(
                    ErrorReason.ERROR_REASON_BROKER_NOT_WAITING,
                    new Detail("broker", id.value()),
                    new Detail("waiting", waiting.isEmpty() ? "none" : "[" + waiting + "]"));
        });
    }

    /** Once it follows, the broker registers itself with the site within a second. */
    private CompletionStage<AddBrokerResponse> answer(Call call, BrokerId id, State state) {
        return call.read(Freshness.LINEARIZABLE, view -> view.broker(id)).thenCompose(found -> {
            boolean isRecorded = found.value().isPresent() || state == State.STATE_CATCHING_UP;
            boolean hasTime = call.deadline().remaining().compareTo(BEFORE_THE_DEADLINE) > 0;
            return isRecorded || !hasTime
                    ? CompletableFuture.completedFuture(response(call, found, state))
                    : RetryDelays.shortly().thenCompose(waited -> answer(call, id, state));
        });
    }

    private AddBrokerResponse response(Call call, ReadResult<Optional<BrokerProfile>> found, State state) {
        AddBrokerResponse.Builder response = AddBrokerResponse.newBuilder()
                .setHeader(call.header(found))
                .setState(state)
                .addAllWarnings(warnings(control.members()));
        found.value().map(BrokerMapping::toProto).ifPresent(response::setBroker);
        return response.build();
    }

    private static CompletionStage<Void> nothing() {
        return CompletableFuture.completedFuture(null);
    }

    private static CompletionStage<State> untilNear(Deadline deadline, CompletableFuture<State> state) {
        Duration time = deadline.remaining().minus(BEFORE_THE_DEADLINE);
        CompletableFuture<State> near = RetryDelays.after(time.isNegative() ? Duration.ZERO : time)
                .thenApply(passed -> State.STATE_CATCHING_UP);
        return CompletableFuture.anyOf(state, near).thenApply(State.class::cast);
    }

    /** Returns warnings about a group for operators. */
    static List<String> warnings(GroupMembers members) {
        int voters = members.voters().size();
        if (voters == 1) {
            return List.of("only one broker is a voter: the site is not highly available");
        }
        return voters % 2 == 0
                ? List.of(
                        voters + " brokers are voters, which is no safer than " + (voters - 1) + "; add or remove one")
                : List.of();
    }
}
