package io.usher.node.api.call;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.usher.core.command.CommandContext;
import io.usher.core.model.LogTime;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.NameForm;
import io.usher.core.state.BrokerView;
import io.usher.node.api.consequence.Consequences;
import io.usher.node.api.error.UnconfirmedException;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import io.usher.node.wire.CallFailures;
import io.usher.proto.v1.Consequence;
import io.usher.proto.v1.ResponseHeader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Stands in for the site during one call: computes the consequences of its command, and refuses it if the request has
 * not confirmed those that need it. This guards against mistakes, and is done before the log: another change can come
 * in between. Thread-safe.
 */
final class ReviewingBroker implements ReplicatedBroker {

    private final ReplicatedBroker site;
    private final Supplier<LogTime> clock;
    private final boolean isConfirmed;
    private volatile List<Consequence> consequences = List.of();

    private ReviewingBroker(ReplicatedBroker site, Supplier<LogTime> clock, boolean isConfirmed) {
        this.clock = clock;
        this.site = site;
        this.isConfirmed = isConfirmed;
    }

    /**
     * Returns the review of a dry run, or of a request that has the field confirm. The others, such as a log-off, do
     * only what they say, and are spared the read.
     */
    static Optional<ReviewingBroker> of(ReplicatedBroker site, Supplier<LogTime> clock, Message request) {
        Descriptor type = request.getDescriptorForType();
        if ((boolean) request.getField(type.findFieldByName("validate_only"))) {
            return Optional.of(new ReviewingBroker(new DryRunBroker(site), clock, true));
        }
        return Optional.ofNullable(type.findFieldByName("confirm"))
                .map(confirm -> new ReviewingBroker(site, clock, (boolean) request.getField(confirm)));
    }

    @Override
    public CompletionStage<Committed> submit(Submission submission) {
        return site.read(Freshness.LINEARIZABLE, submission.deadline(), view -> review(view, submission))
                .exceptionally(failure -> {
                    throw DryRunBroker.translate(CallFailures.unwrap(failure));
                })
                .thenCompose(found -> {
                    consequences = found.value();
                    List<Consequence> grave = found.value().stream()
                            .filter(Consequence::getNeedsConfirmation)
                            .toList();
                    if (!isConfirmed && !grave.isEmpty()) {
                        throw new UnconfirmedException(grave);
                    }
                    return site.submit(submission);
                });
    }

    private List<Consequence> review(BrokerView view, Submission submission) {
        CommandContext supposed =
                new CommandContext(view.applied().untaken(), clock.get(), submission.request(), submission.origin());
        return Consequences.of(view, supposed, submission.command());
    }

    /** Returns the response with the consequences in its header. */
    @SuppressWarnings("unchecked") // A message's builder builds the same type.
    <R> R addTo(R response) {
        Message.Builder builder = ((Message) response).toBuilder();
        FieldDescriptor field = builder.getDescriptorForType().findFieldByName("header");
        ResponseHeader header = (ResponseHeader) builder.getField(field);
        return (R) builder.setField(
                        field,
                        header.toBuilder().addAllConsequences(consequences).build())
                .build();
    }

    @Override
    public <T> CompletionStage<ReadResult<T>> read(
            Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
        return site.read(freshness, deadline, query);
    }

    @Override
    public SecondFactorPolicy secondFactorPolicy() {
        return site.secondFactorPolicy();
    }

    @Override
    public NameForm names() {
        return site.names();
    }
}
