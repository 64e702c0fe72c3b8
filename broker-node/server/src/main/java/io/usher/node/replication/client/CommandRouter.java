package io.usher.node.replication.client;

import io.usher.core.command.Command;
import io.usher.core.model.RequestId;
import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.BatchSettings;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.replication.Submission;
import io.usher.node.replication.codec.CommandCodec;
import io.usher.node.replication.codec.Proposal;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Sends each command to the primary, and again after an election, until it is answered or its deadline passes. An
 * internal retry never executes a command twice: the command is either harmless to repeat or carries a request id.
 * Thread-safe.
 */
public final class CommandRouter {

    /** Largest envelope: the largest entry of Ratis, less room for the stamp and the fields of Ratis. */
    static final int MAX_ENVELOPE_BYTES = (3 << 20) - 1024;

    private final Consensus consensus;
    private final Batcher batcher;
    private final PrimaryForwarder forwarder;
    private final Executor replies;
    private final Runnable requestTick;
    private final int limit;
    private final CommandMetrics metrics = new CommandMetrics();

    private final String requestPrefix = "broker-" + HexFormat.of().toHexDigits(new SecureRandom().nextLong()) + "-";
    private final AtomicLong lastRequest = new AtomicLong();
    private final AtomicInteger pendingCount = new AtomicInteger();
    private final Set<PendingCall> pending = ConcurrentHashMap.newKeySet();
    private final ParkedCalls parked = new ParkedCalls(this::dispatch);
    private volatile boolean closed;

    public CommandRouter(
            Consensus consensus,
            Batcher batcher,
            PrimaryForwarder forwarder,
            Background background,
            BatchSettings settings) {
        this.consensus = consensus;
        this.batcher = batcher;
        this.forwarder = forwarder;
        this.replies = background.executor();
        this.requestTick = background.requestTick();
        this.limit = settings.queueCommands();
    }

    /** As {@link io.usher.node.replication.ReplicatedBroker#submit}. */
    public CompletionStage<Committed> submit(Submission submission) {
        Proposal proposal = new Proposal(requestOf(submission), submission.command(), submission.origin());
        return enter(
                submission.command(),
                new PendingCall(CommandCodec.encode(proposal), submission.deadline(), OptionalLong.empty()));
    }

    /** As {@link io.usher.node.replication.PrimaryTerm#propose}: one attempt, on this broker, in this term. */
    public CompletionStage<Committed> propose(long term, Command command, Deadline deadline) {
        Proposal proposal = new Proposal(Optional.empty(), command);
        return enter(command, new PendingCall(CommandCodec.encode(proposal), deadline, OptionalLong.of(term)));
    }

    /** The metrics of the commands that this broker received. */
    public CommandMetrics metrics() {
        return metrics;
    }

    private CompletionStage<Committed> enter(Command command, PendingCall call) {
        long begin = System.nanoTime();
        if (call.size() > MAX_ENVELOPE_BYTES) {
            return refused(
                    command,
                    Meaning.TOO_LARGE,
                    "a command must have at most " + MAX_ENVELOPE_BYTES + " bytes, found " + call.size());
        }
        if (call.deadline().isOver()) {
            return refused(command, Meaning.EXPIRED, "the deadline had passed when the command came in");
        }
        if (pendingCount.incrementAndGet() > limit) {
            pendingCount.decrementAndGet();
            return refused(
                    command,
                    Meaning.OVERLOADED,
                    "too many commands are in progress (limit " + limit + "); try again later");
        }
        pending.add(call);
        requestTick.run();
        if (closed) {
            call.giveUp();
        }
        call.answer().whenComplete((committed, failure) -> {
            pending.remove(call);
            pendingCount.decrementAndGet();
            metrics.ended(command, begin, committed, failure);
            if (failure == null) {
                parked.succeeded();
            }
        });
        if (!call.isAnswered()) {
            dispatch(call);
        }
        return call.answer();
    }

    private Optional<RequestId> requestOf(Submission submission) {
        if (submission.request().isPresent() || submission.command().isIdempotent()) {
            return submission.request();
        }
        return Optional.of(new RequestId(requestPrefix + lastRequest.incrementAndGet()));
    }

    private CompletionStage<Committed> refused(Command command, Meaning meaning, String message) {
        ReplicationException failure = new ReplicationException(meaning, message);
        metrics.ended(command, System.nanoTime(), null, failure);
        return CompletableFuture.failedFuture(failure);
    }

    private void dispatch(PendingCall call) {
        long changes = parked.changes();
        Consumer<PendingCall> park = failed -> parked.park(failed, changes);
        Optional<BrokerId> primary = consensus.primary();
        if (consensus.leading() || call.onlyHere()) {
            batcher.offer(call.newAttempt(park));
        } else if (primary.isPresent() && forwarder.reaches(primary.get())) {
            forwarder.offer(primary.get(), call.newAttempt(park));
            Optional<BrokerId> now = consensus.primary();
            if (now.isPresent() && !now.equals(primary)) {
                // A change of the primary in between found no attempt to give up yet.
                forwarder.primaryChanged(now);
            }
        } else {
            park.accept(call);
        }
    }

    /** The site has a new primary: waiting commands are sent to it. */
    public void primaryChanged() {
        forwarder.primaryChanged(consensus.primary());
        parked.primaryChanged();
    }

    /** Retries a parked command and ends expired ones. Requests the next tick while any command is in progress. */
    public void tick() {
        for (PendingCall call : pending) {
            if (call.deadline().isOver()) {
                replies.execute(call::giveUp);
            }
        }
        parked.tick();
        if (pendingCount.get() > 0) {
            requestTick.run();
        }
    }

    /** Accepts no more commands, and ends waiting calls with the right conclusion for their callers. */
    public void close() {
        closed = true;
        pending.forEach(PendingCall::giveUp);
    }
}
