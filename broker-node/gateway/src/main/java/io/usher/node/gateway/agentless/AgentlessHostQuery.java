package io.usher.node.gateway.agentless;

import io.usher.client.SiteClient;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.pool.PoolId;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListAgentlessHostsRequest;
import io.usher.proto.v1.ListAgentlessHostsResponse.AgentlessHost;
import io.usher.proto.v1.ListAgentlessHostsResponse.KnownSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Lists agentless hosts. Thread-safe. */
record AgentlessHostQuery(SiteClient brokers) {

    CompletionStage<List<ListedHost>> run() {
        return listFrom("", new ArrayList<>());
    }

    private CompletionStage<List<ListedHost>> listFrom(String page, List<ListedHost> hosts) {
        ListAgentlessHostsRequest request =
                ListAgentlessHostsRequest.newBuilder().setPageToken(page).build();
        return brokers.callAsync(HostServiceGrpc.getListAgentlessHostsMethod(), request)
                .thenCompose(response -> {
                    response.getHostsList().forEach(host -> hosts.add(listed(host)));
                    return response.getNextPageToken().isEmpty()
                            ? CompletableFuture.completedFuture(hosts)
                            : listFrom(response.getNextPageToken(), hosts);
                });
    }

    private static ListedHost listed(AgentlessHost listed) {
        Host host = listed.getHost();
        return new ListedHost(
                new HostId(host.getName().substring("hosts/".length())),
                new PoolId(host.getPool().substring("pools/".length())),
                host.getAgentlessAddress(),
                Optional.of(host.getEndpoint()).filter(endpoint -> host.getState() == Host.State.STATE_UP),
                listed.getSessionsList().stream()
                        // A client that has not authenticated has no session for another gateway to take over.
                        .filter(session -> !session.getHostKey().startsWith(InventoryEntry.ARRIVING_KEY))
                        .collect(Collectors.toMap(KnownSession::getHostKey, KnownSession::getUser)),
                Optional.of(host.getTrust()).filter(trust -> listed.getVerifyIdentity()));
    }
}
