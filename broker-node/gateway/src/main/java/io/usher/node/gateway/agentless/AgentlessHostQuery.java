package io.usher.node.gateway.agentless;

import io.grpc.stub.StreamObserver;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.node.wire.BrokerConnections;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListAgentlessHostsRequest;
import io.usher.proto.v1.ListAgentlessHostsResponse;
import io.usher.proto.v1.ListAgentlessHostsResponse.AgentlessHost;
import io.usher.proto.v1.ListAgentlessHostsResponse.KnownSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Lists agentless hosts, using the broker that responded last. Thread-safe. */
public final class AgentlessHostQuery {

    private final BrokerConnections connections;
    private final List<String> brokers;
    private final Duration limit;
    private volatile int next;

    /**
     * Creates a query for some brokers.
     *
     * @param brokers their addresses, host:port, at least one
     * @param limit longest time for one page of the list
     */
    public AgentlessHostQuery(BrokerConnections connections, List<String> brokers, Duration limit) {
        this.connections = connections;
        this.brokers = List.copyOf(brokers);
        this.limit = limit;
    }

    /** Returns all of them. If the broker does not answer, the stage fails, and the next query asks another broker. */
    public CompletionStage<List<ListedHost>> run() {
        CompletableFuture<List<ListedHost>> all = new CompletableFuture<>();
        ask("", new ArrayList<>(), all);
        return all;
    }

    private void ask(String page, List<ListedHost> before, CompletableFuture<List<ListedHost>> all) {
        HostServiceGrpc.newStub(connections.to(brokers.get(next)))
                .withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS)
                .listAgentlessHosts(
                        ListAgentlessHostsRequest.newBuilder()
                                .setPageToken(page)
                                .build(),
                        new StreamObserver<>() {
                            @Override
                            public void onNext(ListAgentlessHostsResponse response) {
                                response.getHostsList().stream()
                                        .map(AgentlessHostQuery::listed)
                                        .forEach(before::add);
                                if (response.getNextPageToken().isEmpty()) {
                                    all.complete(before);
                                } else {
                                    ask(response.getNextPageToken(), before, all);
                                }
                            }

                            @Override
                            public void onError(Throwable cause) {
                                next = (next + 1) % brokers.size();
                                all.completeExceptionally(cause);
                            }

                            @Override
                            public void onCompleted() {
                                // The answer has come.
                            }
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
                        .collect(Collectors.toMap(KnownSession::getHostKey, KnownSession::getUser)));
    }
}
