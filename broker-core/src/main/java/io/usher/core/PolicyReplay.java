package io.usher.core;

import io.usher.core.command.AdmitNext;
import io.usher.core.command.AssignSession;
import io.usher.core.command.ChangeSettings;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.Reply;
import io.usher.core.decide.Deciders;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.CursorMoved;
import io.usher.core.event.Event.DecisionRecorded;
import io.usher.core.event.Event.PoolChanged;
import io.usher.core.event.Event.QueueLeft;
import io.usher.core.event.Event.SeatCostLearned;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.state.Ledger;
import io.usher.core.state.SecurityView;
import io.usher.core.state.StateImage;
import io.usher.core.state.digest.StateDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Replays a part of the log, and compares its decisions with those under other settings of pools. The log is executed
 * as it was; a second state receives the same events, but its pools have the hypothetical settings. Each assignment is
 * decided on both. So every decision is judged on the real history: the arrivals of users and the reports of hosts do
 * not change with the hypothetical settings. Not thread-safe.
 */
public final class PolicyReplay {

    private final StateDigest digest = new StateDigest();
    private final Broker recorded;
    private final Ledger supposed;
    private final SortedMap<PoolId, PoolSettings> policy;

    private PolicyReplay(StateImage start, SortedMap<PoolId, PoolSettings> policy) {
        this.recorded = Broker.restore(start);
        this.supposed = Ledger.restore(start);
        this.policy = policy;
    }

    /**
     * The result of one assignment.
     *
     * @param host where the user was sent
     * @param refusal why there was no session
     * @param decision the rule that decided, and the host's name, or the reason of the refusal; for people
     */
    public record Result(Optional<HostId> host, Optional<RefusalReason> refusal, String decision) {}

    /** One assignment under the real and under the hypothetical settings. */
    public record Comparison(
            LogPosition position, UserName user, ResourceId resource, Result recorded, Result supposed) {

        public boolean isSame() {
            return recorded.equals(supposed);
        }
    }

    /**
     * Begins a replay.
     *
     * @param start the state before the replayed part
     * @param policy hypothetical settings of pools; the others are as they were
     */
    public static PolicyReplay from(StateImage start, Map<PoolId, PoolSettings> policy) {
        return new PolicyReplay(start, new TreeMap<>(policy));
    }

    /** Whether the pool exists at this point of the log. */
    public boolean has(PoolId pool) {
        return recorded.view().pool(pool).isPresent();
    }

    /** Applies the hypothetical settings. To be called once, where the comparison begins. */
    public void suppose() {
        recorded.view().pools().forEach(pool -> {
            if (policy.containsKey(pool.id())) {
                supposed.suppose(new PoolChanged(supposed(pool)));
            }
        });
    }

    /** Executes a command without a comparison, before the comparison begins. */
    public void skip(CommandContext context, Command command) {
        write(context, command, recorded.apply(context, command).events());
    }

    /** Executes the next command; returns a comparison for an assignment, including one from the queue. */
    public Optional<Comparison> next(CommandContext context, Command command) {
        boolean isAssignment = command instanceof AssignSession || command instanceof AdmitNext;
        boolean isRepeated = context.request().flatMap(recorded.view()::answer).isPresent();
        Optional<Ruling> other = isAssignment && !isRepeated
                ? Optional.of(Deciders.decide(
                        supposed.view(), context.notBefore(supposed.view().now()), command))
                : Optional.empty();
        Outcome outcome = recorded.apply(context, command);
        List<Event> events = new ArrayList<>(outcome.events());
        other.ifPresent(ruling -> takeTurns(events, ruling.events()));
        write(context, command, events);
        return other.flatMap(ruling -> compare(command, outcome, ruling));
    }

    /** Log time after the latest command. */
    public LogTime now() {
        return recorded.view().now();
    }

    /** Digest of the state to which the log leads. */
    public String digest() {
        return digestOf(recorded.image());
    }

    /** Digest of another state, for a comparison. */
    public static String digestOf(StateImage image) {
        return StateDigest.of(image);
    }

    /** Whether both states are the same, by digest. */
    public boolean isSameState() {
        return digest().equals(digestOf(supposed.image()));
    }

    private void write(CommandContext proposed, Command command, List<Event> events) {
        CommandContext context = proposed.notBefore(supposed.view().now());
        boolean isKnown = supposed.answerOf(context).isPresent();
        supposed.write(context, events.stream().map(this::supposed).toList());
        newAudit(context, command).forEach(supposed::record);
        if (!isKnown && context.request().isPresent()) {
            Reply reply = recorded.view().answer(context.request().get()).orElseThrow();
            supposed.remember(
                    context, digest.fingerprint(command, supposed.view().featureLevel()), reply);
        }
    }

    /** Only a batch of changes has several audit entries, so other commands need no search of the trail. */
    private List<AuditEntry> newAudit(CommandContext context, Command command) {
        SecurityView security = recorded.view().security();
        Stream<AuditEntry> latest =
                command instanceof ChangeSettings ? security.audit().stream() : security.latestAudit().stream();
        return latest.filter(entry -> entry.position().isOf(context.position())).toList();
    }

    /** Each state continues its own round robin. */
    private void takeTurns(List<Event> events, List<Event> other) {
        events.removeIf(event -> event instanceof CursorMoved moved && policy.containsKey(moved.pool()));
        other.stream()
                .filter(event -> event instanceof CursorMoved moved && policy.containsKey(moved.pool()))
                .forEach(events::add);
    }

    private Event supposed(Event event) {
        if (event instanceof PoolChanged changed) {
            return new PoolChanged(supposed(changed.pool()));
        }
        return event instanceof SeatCostLearned learned ? new SeatCostLearned(supposed(learned.pool())) : event;
    }

    private Pool supposed(Pool pool) {
        PoolSettings settings = policy.getOrDefault(pool.id(), pool.settings());
        return pool.withSettings(pool.description(), settings, pool.changed());
    }

    private static Optional<Comparison> compare(Command command, Outcome outcome, Ruling other) {
        Optional<AssignSession> asked = command instanceof AssignSession assign
                ? Optional.of(assign)
                : asked(outcome.events()).or(() -> asked(other.events()));
        return asked.map(request -> new Comparison(
                outcome.position(),
                request.user(),
                request.resource(),
                result(outcome.reply(), outcome.events()),
                result(other.reply(), other.events())));
    }

    private static Optional<AssignSession> asked(List<Event> events) {
        return events.stream()
                .filter(event -> event instanceof QueueLeft)
                .map(event -> AssignSession.of(((QueueLeft) event).entry().sessionRequest()))
                .findFirst();
    }

    private static Result result(Reply reply, List<Event> events) {
        Optional<Decision> decision = events.stream()
                .filter(event -> event instanceof DecisionRecorded)
                .map(event -> ((DecisionRecorded) event).decision())
                .findFirst();
        Optional<RefusalReason> refusal = events.stream()
                .filter(event -> event instanceof QueueLeft left && left.outcome() instanceof Refusal)
                .map(event -> ((Refusal) ((QueueLeft) event).outcome()).reason())
                .findFirst()
                .or(() -> reply instanceof Refusal refused ? Optional.of(refused.reason()) : Optional.empty());
        Optional<HostId> host = decision.flatMap(Decision::chosen);
        String word = host.map(HostId::value)
                .or(() -> refusal.map(Enum::name))
                .or(() -> decision.map(found -> found.rule().name()))
                .orElse("");
        return new Result(host, refusal, word);
    }
}
