package io.usher.node.api.agent;

import io.usher.core.decide.assignment.Access;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.SignIn;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.GetAccountGroupsResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds the groups of a signed-in user that count for a resource: a host's groups must not open another pool. */
final class AccountGroups {

    private AccountGroups() {}

    static CompletionStage<GetAccountGroupsResponse> of(
            Call call, List<BrokerAgents> brokers, SignIn signIn, ResourceId resource) {
        return call.read(Freshness.LINEARIZABLE, view -> poolsToAsk(view, signIn, resource))
                .thenCompose(pools -> pools.value().isEmpty()
                        ? CompletableFuture.completedFuture(GetAccountGroupsResponse.newBuilder()
                                .addAllGroups(signIn.claims().groups().stream()
                                        .map(GroupName::value)
                                        .toList())
                                .setGroupsUnknown(!signIn.claims().areGroupsKnown())
                                .build())
                        : HostPasswordCheck.groups(call, brokers, signIn.user(), pools.value()));
    }

    /** Returns none if the groups of the sign-in count. */
    private static List<PoolId> poolsToAsk(BrokerView view, SignIn signIn, ResourceId id) {
        return view.resource(id)
                .filter(resource ->
                        Access.distrustsGroups(view, resource, signIn.claims().host()))
                .map(resource -> resource.settings().pools())
                .orElse(List.of());
    }
}
