package io.usher.node.api.membership;

import io.usher.core.command.PromoteBroker;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.LeadCause;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.RetryDelays;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.mapping.BrokerMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.GroupChangeException;
import io.usher.node.replication.GroupControl;
import io.usher.node.replication.ReadResult;
import io.usher.node.wire.CallFailures;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.PromoteBrokerResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * Makes another broker the primary, on the current primary: checks whether the other one can take over, writes the
 * order into the log, transfers the leadership, and waits until the other one confirms it in the log.
 */
public final class Promotion {

    private final Call call;
    private final GroupControl control;
    private final BrokerId to;

    public Promotion(Call call, GroupControl control, BrokerId to) {
        this.call = call;
        this.control = control;
        this.to = to;
    }

    public CompletionStage<PromoteBrokerResponse> run() {
        if (control.self().equals(to)) {
            return answer(to);
        }
        return call.read(Freshness.LINEARIZABLE, view -> view.broker(to))
                .thenCompose(known -> {
                    known.value().ifPresent(broker -> {
                        BrokerAddition.refuseRemoved(broker);
                        control.checkHandOver(to);
                    });
                    // The core refuses it for an unknown broker.
                    return call.submit(new PromoteBroker(to, LeadCause.PROMOTION));
                })
                .thenApply(Call::accepted)
                .thenCompose(ordered -> control.handOver(to))
                .thenCompose(done -> answer(control.self()))
                .exceptionally(failure -> {
                    throw translate(CallFailures.unwrap(failure));
                });
    }

    private static RuntimeException translate(Throwable failure) {
        return failure instanceof GroupChangeException refused
                ? ApiException.of(
                        ErrorReason.ERROR_REASON_PROMOTION_FAILED,
                        new Detail("detail", String.valueOf(refused.getMessage())))
                : new CompletionException(failure);
    }

    private CompletionStage<PromoteBrokerResponse> answer(BrokerId former) {
        return call.read(Freshness.LINEARIZABLE, view -> view.broker(to)).thenCompose(found -> {
            boolean isRecorded = found.value().flatMap(BrokerProfile::lead).isPresent();
            return isRecorded || call.deadline().isOver()
                    ? CompletableFuture.completedFuture(response(found, former))
                    : RetryDelays.shortly().thenCompose(waited -> answer(former));
        });
    }

    private PromoteBrokerResponse response(ReadResult<Optional<BrokerProfile>> found, BrokerId former) {
        PromoteBrokerResponse.Builder response =
                PromoteBrokerResponse.newBuilder().setHeader(call.header(found)).setFormerPrimary(Names.of(former));
        found.value().map(BrokerMapping::toProto).ifPresent(response::setBroker);
        return response.build();
    }
}
