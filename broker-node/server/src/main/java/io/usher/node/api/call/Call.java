package io.usher.node.api.call;

import io.usher.core.command.Command;
import io.usher.core.command.Refusal;
import io.usher.core.model.LogPosition;
import io.usher.core.model.RequestId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.Origin;
import io.usher.core.state.BrokerView;
import io.usher.node.api.caller.CallOrigin;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.RefusalAdvice;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import io.usher.node.wire.ConnectionThreads;
import io.usher.proto.v1.ReadConsistency;
import io.usher.proto.v1.ResponseHeader;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** One call in progress: its deadline, its caller and its access to the replicated state. */
public final class Call {

    private final ReplicatedBroker broker;
    private final Headers headers;
    private final Deadline deadline;
    /** Computed only when needed: most calls are frequent ones, which are logged without it. */
    private final Supplier<Optional<Origin>> origin;

    private volatile Runnable refund = () -> {};

    Call(ReplicatedBroker broker, Headers headers, Deadline deadline) {
        this(broker, headers, deadline, originOf(CallOrigin.passedOn(), Caller.current(), headers));
    }

    private Call(ReplicatedBroker broker, Headers headers, Deadline deadline, Supplier<Optional<Origin>> origin) {
        this.broker = broker;
        this.headers = headers;
        this.deadline = deadline;
        this.origin = origin;
    }

    private static Supplier<Optional<Origin>> originOf(Optional<Origin> passedOn, Caller caller, Headers headers) {
        return () -> passedOn.or(() -> caller.origin(headers.brokerId()));
    }

    /** Returns the same call with another deadline. */
    public Call until(Deadline other) {
        return new Call(broker, headers, other, origin);
    }

    /** Returns the same call as a dry run: its commands are decided but not committed. */
    public Call asDryRun() {
        return new Call(new DryRunBroker(broker), headers, deadline, origin);
    }

    /** Returns the caller's request id, or a random one if the caller has set none and does not retry. */
    public static RequestId requestId(String text) {
        if (text.isEmpty()) {
            return new RequestId(UUID.randomUUID().toString());
        }
        FieldChecks checks = new FieldChecks();
        return checks.result(checks.check("request_id", () -> new RequestId(text)));
    }

    /** Commits a command; fails with {@link ApiException} when the core refuses it. */
    public CompletionStage<Committed> submit(Command command, String requestId) {
        return submit(command, requestId(requestId)).thenCompose(this::acceptedOrAdvised);
    }

    private CompletionStage<Committed> acceptedOrAdvised(Committed committed) {
        if (committed.reply() instanceof Refusal refusal && RefusalAdvice.dependsOnState(refusal)) {
            return read(Freshness.LINEARIZABLE, view -> new RefusalAdvice(view, refusal).error())
                    // The refusal stands, also if the site has just lost its primary.
                    .handle((found, failure) -> {
                        throw failure == null ? found.value() : ApiException.of(refusal);
                    });
        }
        return CompletableFuture.completedStage(accepted(committed));
    }

    /** Commits a command that undoes a change; fails with {@link ApiException} when the core refuses it. */
    public CompletionStage<Committed> submitReverting(LogPosition change, Command command, String requestId) {
        Optional<Origin> who = origin().map(known -> known.reverting(change));
        return broker.submit(new Submission(command, Optional.of(requestId(requestId)), deadline, who))
                .thenCompose(this::acceptedOrAdvised);
    }

    /** Returns the same call under another identity, for callers that authenticate without a certificate. */
    public Call inNameOf(Origin other) {
        return new Call(broker, headers, deadline, () -> Optional.of(other));
    }

    /** Commits a command, and returns the core's answer, even a refusal. */
    public CompletionStage<Committed> submit(Command command, RequestId requestId) {
        return broker.submit(new Submission(command, Optional.of(requestId), deadline, originOf(command)));
    }

    /** Commits an idempotent command, and returns the core's answer, even a refusal. */
    public CompletionStage<Committed> submit(Command command) {
        return broker.submit(new Submission(command, Optional.empty(), deadline, originOf(command)));
    }

    /** Returns the core's answer; throws {@link ApiException} for a refusal. */
    public static Committed accepted(Committed committed) {
        if (committed.reply() instanceof Refusal refusal) {
            throw ApiException.of(refusal);
        }
        return committed;
    }

    public <T> CompletionStage<ReadResult<T>> read(ReadConsistency consistency, Function<BrokerView, T> query) {
        return read(freshness(consistency), query);
    }

    public <T> CompletionStage<ReadResult<T>> read(Freshness freshness, Function<BrokerView, T> query) {
        return broker.read(freshness, deadline, query);
    }

    /** For a fast query: it is answered by the thread that serves the connection. */
    public <T> CompletionStage<ReadResult<T>> readBriefly(ReadConsistency consistency, Function<BrokerView, T> query) {
        Freshness freshness = freshness(consistency);
        return ConnectionThreads.current()
                .map(thread -> broker.readOn(thread, freshness, deadline, query))
                .orElseGet(() -> broker.read(freshness, deadline, query));
    }

    /** Returns which names mean the same user or group, as far as this broker knows. */
    public NameForm names() {
        return broker.names();
    }

    /** Returns the time zones that access rules name, as far as this broker knows. */
    public List<String> ruleZones() {
        return broker.ruleZones();
    }

    /** Returns the feature level that the site has at least. */
    public FeatureLevel siteLevel() {
        return broker.siteLevel().orElse(FeatureLevel.FLOOR);
    }

    /** Returns the caller for the audit log; empty for commands of the broker itself. */
    public Optional<Origin> origin() {
        return origin.get();
    }

    /** Frequent commands are not part of the audit log. */
    private Optional<Origin> originOf(Command command) {
        return command.isExemptFromAudit() ? Optional.empty() : origin();
    }

    /**
     * Takes a charge to a quota back if the site turns out to be unavailable: clients retry such a call many times a
     * second, which must not count against their user. Only for the call that {@link Calls#answer} has created.
     */
    public void refundIfUnavailable(AccountQuotas.Charge charge) {
        refund = charge::refund;
    }

    void failed(Throwable failure) {
        if (StatusMapping.isUnserved(failure)) {
            refund.run();
        }
    }

    public Deadline deadline() {
        return deadline;
    }

    public ResponseHeader header(Committed committed) {
        return headers.of(committed);
    }

    public ResponseHeader header(ReadResult<?> found) {
        return headers.of(found);
    }

    private static Freshness freshness(ReadConsistency consistency) {
        FieldChecks checks = new FieldChecks();
        if (consistency == ReadConsistency.UNRECOGNIZED) {
            checks.violate("consistency", "must be linearizable or stale, found another number");
        }
        return checks.result(
                () -> consistency == ReadConsistency.READ_CONSISTENCY_STALE ? Freshness.STALE : Freshness.LINEARIZABLE);
    }
}
