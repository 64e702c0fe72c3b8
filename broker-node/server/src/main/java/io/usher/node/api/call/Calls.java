package io.usher.node.api.call;

import com.google.common.base.Ticker;
import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.usher.core.model.LogTime;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.NameForm;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicatedBroker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Creates calls and sends their answers or errors. Thread-safe. */
public final class Calls {

    /** Time reserved for the way back: a typed error has to arrive before the client's own deadline. */
    private static final long MAX_RESPONSE_RESERVE_NANOS = 100_000_000;

    private final ReplicatedBroker broker;
    private final ReplicatedBroker unguarded;
    private final Headers headers;
    private final ApiSettings settings;
    private final InstantSource clock;
    private final ClockCheck clocks;
    private final AccountQuotas quotas;
    private final HeapGuard heap = new HeapGuard();
    private final GatewayConditions gateways = new GatewayConditions(Ticker.systemTicker());
    private volatile boolean hasCaughtUp;

    /** What all services share. */
    public Calls(ReplicatedBroker broker, Headers headers, ApiSettings settings) {
        this(broker, headers, settings, InstantSource.system());
    }

    /** The same with another clock. */
    public Calls(ReplicatedBroker broker, Headers headers, ApiSettings settings, InstantSource clock) {
        this.clock = clock;
        this.quotas = new AccountQuotas(clock);
        this.clocks = new ClockCheck(clock, broker::currentLogTime);
        this.broker = new FloorGuard(broker, headers.brokerId());
        this.unguarded = broker;
        this.headers = headers;
        this.settings = settings;
    }

    /**
     * Answers a call that changes something, or runs it as a dry run if the request asks for that. See
     * {@link ReviewingBroker} for its consequences.
     *
     * @param request has a field validate_only
     */
    public <R> void answer(Message request, StreamObserver<R> observer, Function<Call, CompletionStage<R>> work) {
        // A batch is reviewed as a whole, and not change by change.
        Optional<ReviewingBroker> review = unguarded instanceof DraftBroker
                ? Optional.empty()
                : ReviewingBroker.of(broker, this::logTime, request);
        if (review.isEmpty()) {
            answer(observer, work);
            return;
        }
        Call reviewed = new Call(review.get(), headers, Deadline.after(remaining()));
        answer(reviewed, observer, call -> work.apply(call).thenApply(review.get()::addTo));
    }

    /** Creates a call on the thread on which gRPC delivered it, and answers when the work is done. */
    public <R> void answer(StreamObserver<R> observer, Function<Call, CompletionStage<R>> work) {
        answer(open(), observer, work);
    }

    /** The same for the few calls that a site below the floor needs: status, backup, and what lets it be raised. */
    public <R> void answerAtAnyLevel(StreamObserver<R> observer, Function<Call, CompletionStage<R>> work) {
        answer(openAtAnyLevel(remaining()), observer, work);
    }

    private static <R> void answer(Call call, StreamObserver<R> observer, Function<Call, CompletionStage<R>> work) {
        // With a cancel handler, answering a client that has disconnected does nothing instead of throwing.
        ((ServerCallStreamObserver<R>) observer).setOnCancelHandler(() -> {});
        CompletionStage<R> answer;
        try {
            answer = work.apply(call);
        } catch (RuntimeException e) {
            observer.onError(StatusMapping.toStatus(e));
            return;
        }
        answer.whenComplete((response, failure) -> {
            if (failure != null) {
                call.failed(failure);
                observer.onError(StatusMapping.toStatus(failure));
            } else {
                observer.onNext(response);
                observer.onCompleted();
            }
        });
    }

    /** Returns a call with the deadline of the present gRPC context. */
    public Call open() {
        return open(remaining());
    }

    /** Returns a call with its own deadline, for work outside of a unary call. */
    public Call open(Duration time) {
        return new Call(broker, headers, Deadline.after(time));
    }

    /** The same, past the {@link FloorGuard}. */
    public Call openAtAnyLevel(Duration time) {
        return new Call(unguarded, headers, Deadline.after(time));
    }

    /** Returns which names mean the same user or group, as far as this broker knows. */
    public NameForm names() {
        return broker.names();
    }

    /** Returns what the site asks for beside the first factor, as far as this broker knows. */
    public SecondFactorPolicy secondFactorPolicy() {
        return broker.secondFactorPolicy();
    }

    /**
     * Returns the policy once this broker has applied everything that was committed before its start. Until then it has
     * the policy of its last snapshot, which may not require a second factor.
     */
    public CompletionStage<SecondFactorPolicy> awaitSecondFactorPolicy(Call call) {
        if (hasCaughtUp) {
            return CompletableFuture.completedFuture(secondFactorPolicy());
        }
        return call.read(Freshness.LINEARIZABLE, view -> view.securitySettings().secondFactor())
                .thenApply(found -> {
                    hasCaughtUp = true;
                    return found.value();
                });
    }

    /**
     * Returns the current log time, which alone may be compared with times in the state. The time of the latest entry
     * would not do, since it stands still in a quiet site.
     */
    public LogTime logTime() {
        return broker.currentLogTime().orElseGet(() -> new LogTime(clock.millis()));
    }

    /** Returns the wall clock of this broker, for times that come from outside the site. */
    public InstantSource clock() {
        return clock;
    }

    /** Returns what this broker knows about wrong clocks. */
    public ClockCheck clocks() {
        return clocks;
    }

    public AccountQuotas quotas() {
        return quotas;
    }

    public HeapGuard heap() {
        return heap;
    }

    public GatewayConditions gatewayConditions() {
        return gateways;
    }

    public Headers headers() {
        return headers;
    }

    public ApiSettings settings() {
        return settings;
    }

    private Duration remaining() {
        io.grpc.Deadline client = Context.current().getDeadline();
        if (client == null) {
            return settings.defaultDeadline();
        }
        // In nanoseconds: dividing a Duration uses decimal numbers of any length, and every call needs this.
        long left = client.timeRemaining(TimeUnit.NANOSECONDS);
        long usable = left - Math.min(left / 10, MAX_RESPONSE_RESERVE_NANOS);
        return Duration.ofNanos(Math.min(usable, settings.longestDeadline().toNanos()));
    }
}
