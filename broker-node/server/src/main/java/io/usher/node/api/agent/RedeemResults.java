package io.usher.node.api.agent;

import io.usher.core.command.Answer.Redeemed;
import io.usher.core.model.host.HostId;
import io.usher.core.state.BrokerView;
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
            Call call, long epoch, Redeemed redeemed, HostId speaker, FailureCauses causes) {
        ConnectResponse.RedeemResult result = AgentMapping.admitted(redeemed.user(), epoch);
        return call.read(Freshness.STALE, view -> {
                    ConnectResponse.RedeemResult checked =
                            TicketOwners.withCheck(result, redeemed.session(), view, speaker).toBuilder()
                                    .setDeletesFiles(deletesFiles(view, speaker))
                                    .build();
                    return redeemed.launch()
                            .map(order -> HelperMessages.withLaunch(
                                    checked,
                                    order,
                                    causes.of(view, speaker, order.resource()),
                                    HelperMessages.isApplicationsOnly(view, speaker)))
                            .orElse(checked);
                })
                .thenApply(found -> found.value());
    }

    private static boolean deletesFiles(BrokerView view, HostId host) {
        return view.host(host)
                .flatMap(found -> view.pool(found.pool()))
                .filter(pool -> pool.settings().deletesFiles())
                .isPresent();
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
