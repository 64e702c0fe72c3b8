package io.usher.node.api.membership;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.RetryDelays;
import io.usher.node.api.caller.CallOrigin;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.GroupBusyException;
import io.usher.node.replication.GroupControl;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.wire.CallFailures;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves calls that only the primary can serve. A secondary forwards them and waits, within the deadline, until an
 * election or another change of the group is over, so every such call must be idempotent. Thread-safe.
 */
public final class PrimaryCalls {

    private static final Duration BEFORE_ASKING_AGAIN = Duration.ofMillis(50);

    /** The answer that there was no primary has to reach the caller within the deadline. */
    private static final Duration TO_SAY_SO = Duration.ofMillis(500);

    /** Reasons that describe the last attempt only. */
    private static final Set<String> SAYS_NOT_DONE =
            Set.of("NO_PRIMARY", "NOT_READY", "OVERLOADED", "EXPIRED", "GROUP_CHANGE_FAILED");

    private final GroupControl control;
    private final Forwarder forwarder;
    private final boolean waitsForAPrimary;

    /** Forwards calls to the primary, which is another broker. */
    @FunctionalInterface
    public interface Forwarder {

        /** Completes exceptionally when no other broker is known to lead, or it cannot be reached. */
        <Q extends Message, A extends Message> CompletionStage<A> pass(
                MethodDescriptor<Q, A> method, Q request, Deadline deadline);
    }

    /** @param control what this broker can do while it leads */
    public PrimaryCalls(GroupControl control, Forwarder forwarder) {
        this(control, forwarder, true);
    }

    private PrimaryCalls(GroupControl control, Forwarder forwarder, boolean waitsForAPrimary) {
        this.control = control;
        this.forwarder = forwarder;
        this.waitsForAPrimary = waitsForAPrimary;
    }

    /**
     * For calls that another broker forwarded: a broker that does not lead refuses them at once, so that no call is
     * forwarded in a circle, and the other broker finds the new primary.
     */
    public static PrimaryCalls hereOnly(GroupControl control) {
        return new PrimaryCalls(control, PrimaryCalls::refuse, false);
    }

    private static <Q extends Message, A extends Message> CompletionStage<A> refuse(
            MethodDescriptor<Q, A> method, Q request, Deadline deadline) {
        return CompletableFuture.failedFuture(
                new ReplicationException(Meaning.NO_PRIMARY, "this broker is not the primary"));
    }

    /**
     * Serves a call here if this broker leads, or else at the primary.
     *
     * @param here serves it on this broker
     */
    public <Q extends Message, A extends Message> CompletionStage<A> serve(
            Call call, MethodDescriptor<Q, A> method, Q request, Function<GroupControl, CompletionStage<A>> here) {
        return attempt(
                () -> control.leading()
                        ? here.apply(control)
                        : CallOrigin.on(call.origin(), () -> forwarder.pass(method, request, call.deadline())),
                call.deadline(),
                false);
    }

    /** @param mayBeDone whether an earlier attempt may have been served without an answer */
    private <A> CompletionStage<A> attempt(Supplier<CompletionStage<A>> serve, Deadline deadline, boolean mayBeDone) {
        return serve.get()
                .handle((answer, failure) -> failure == null
                        ? CompletableFuture.completedFuture(answer)
                        : again(failure, serve, deadline, mayBeDone || StatusMapping.mayBeDone(failure)))
                .thenCompose(answer -> answer);
    }

    private <A> CompletionStage<A> again(
            Throwable failure, Supplier<CompletionStage<A>> serve, Deadline deadline, boolean mayBeDone) {
        boolean isForWantOfAPrimary = StatusMapping.isForWantOfAPrimary(failure);
        boolean isBusy = CallFailures.unwrap(failure) instanceof GroupBusyException;
        boolean isThereTime = deadline.remaining().compareTo(BEFORE_ASKING_AGAIN.plus(TO_SAY_SO)) > 0;
        if (isThereTime && ((waitsForAPrimary && isForWantOfAPrimary) || isBusy)) {
            return RetryDelays.after(BEFORE_ASKING_AGAIN).thenCompose(waited -> attempt(serve, deadline, mayBeDone));
        }
        Throwable translated = mayBeDone
                        && SAYS_NOT_DONE.contains(StatusMapping.explain(failure).reason())
                ? new ReplicationException(
                        Meaning.OUTCOME_UNKNOWN, "the primary became unreachable, and no other broker has answered")
                : failure;
        return CompletableFuture.failedFuture(
                translated instanceof CompletionException ? translated : new CompletionException(translated));
    }
}
