package io.usher.node.api.agent;

import io.usher.core.command.Answer.Redeemed;
import io.usher.core.model.host.HostId;
import io.usher.node.api.call.Call;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.api.mapping.AgentMapping;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ConnectResponse;
import java.util.concurrent.CompletionStage;

/** The answers to an agent that has redeemed a ticket. */
final class RedeemResults {
    private RedeemResults() {}

    static CompletionStage<ConnectResponse.RedeemResult> admitted(
            Call call, long epoch, Redeemed redeemed, HostId speaker) {
        ConnectResponse.RedeemResult result = AgentMapping.admitted(redeemed.user(), epoch);
        return call.read(Freshness.STALE, view -> {
                    ConnectResponse.RedeemResult checked =
                            TicketOwners.withCheck(result, redeemed.session(), view, speaker);
                    return redeemed.launch()
                            .map(order -> HelperMessages.withLaunch(
                                    checked, order, HelperMessages.isApplicationsOnly(view, speaker)))
                            .orElse(checked);
                })
                .thenApply(found -> found.value());
    }

    static ConnectResponse refusal(Throwable failure, long epoch) {
        StatusMapping.Explained explained = StatusMapping.explain(failure);
        return ConnectResponse.newBuilder()
                .setRedeemResult(ConnectResponse.RedeemResult.newBuilder()
                        .setEpoch(epoch)
                        .setRefusalReason(explained.reason())
                        .setRefusalMessage(explained.message()))
                .build();
    }
}
