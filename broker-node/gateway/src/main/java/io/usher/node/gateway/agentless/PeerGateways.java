package io.usher.node.gateway.agentless;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.usher.client.SiteClient;
import io.usher.node.config.Address;
import io.usher.node.gateway.SessionReachability;
import io.usher.node.rdp.FirstPacket;
import io.usher.node.wire.HostNames;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.GetSessionRequest;
import io.usher.proto.v1.SessionServiceGrpc;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes the other gateways that proxy agentless hosts. A failed probe is only a reason to try a takeover: the brokers
 * refuse it while they get the other gateway's pings. Thread-safe.
 */
final class PeerGateways implements SessionReachability, AutoCloseable {

    /** The routing token of a probe. Gateways answer it by closing the connection. */
    static final String PROBE_TOKEN = "usher-probe";

    private static final Logger LOG = LoggerFactory.getLogger(PeerGateways.class);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final Executor SOON = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

    private final SiteClient brokers;
    private final String ownEndpoint;
    private final Duration takeoverTimeout;
    private final Map<String, CompletableFuture<Boolean>> probes = new ConcurrentHashMap<>();
    private final Set<String> silent = ConcurrentHashMap.newKeySet();

    /** Runs at most one probe for each gateway. */
    private final ExecutorService threads =
            Executors.newCachedThreadPool(new DefaultThreadFactory("gateway-probe", true));

    /** The endpoint of the other gateway, by the resource name of the host. */
    private volatile Map<String, String> endpoints = Map.of();

    PeerGateways(SiteClient brokers, String ownEndpoint, Duration takeoverTimeout) {
        this.takeoverTimeout = takeoverTimeout;
        this.brokers = brokers;
        this.ownEndpoint = ownEndpoint;
    }

    void update(List<ListedHost> hosts) {
        endpoints = hosts.stream()
                .filter(this::isAtPeer)
                .collect(Collectors.toMap(
                        host -> "hosts/" + host.id().value(),
                        host -> host.speaker().orElseThrow()));
        probes.keySet().retainAll(endpoints.values());
        silent.retainAll(endpoints.values());
    }

    /** Whether the latest gateway to register for the host is another one. */
    boolean isAtPeer(ListedHost host) {
        return host.speaker().filter(speaker -> !speaker.equals(ownEndpoint)).isPresent();
    }

    boolean isAtSilentPeer(ListedHost host) {
        return host.speaker().filter(silent::contains).isPresent();
    }

    boolean isAnySilent() {
        return !silent.isEmpty();
    }

    void probeAll() {
        for (String endpoint : Set.copyOf(endpoints.values())) {
            var _ = probe(endpoint);
        }
    }

    @Override
    public CompletionStage<Void> await(String session) {
        if (endpoints.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> reachable = new CompletableFuture<>();
        GetSessionRequest request =
                GetSessionRequest.newBuilder().setName(session).build();
        var _ = brokers.callAsync(SessionServiceGrpc.getGetSessionMethod(), request)
                .whenComplete((found, failure) -> {
                    if (failure == null) {
                        completeWhenReachable(found.getSession().getHost(), reachable);
                    } else {
                        // The assignment that follows reports the problem to the user.
                        LOG.debug("could not find the host of a session", failure);
                        reachable.complete(null);
                    }
                });
        return reachable.completeOnTimeout(null, takeoverTimeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Needs a new probe, since a user can be back before the regular one has failed. */
    private void completeWhenReachable(String host, CompletableFuture<Void> reachable) {
        String endpoint = endpoints.get(host);
        if (endpoint == null) {
            reachable.complete(null);
        } else if (!reachable.isDone()) {
            var _ = probe(endpoint).thenAccept(responds -> {
                if (responds) {
                    reachable.complete(null);
                }
            });
            SOON.execute(() -> completeWhenReachable(host, reachable));
        }
    }

    private CompletableFuture<Boolean> probe(String endpoint) {
        return probes.compute(
                endpoint,
                (same, running) -> running == null || running.isDone()
                        ? CompletableFuture.supplyAsync(() -> responds(endpoint), threads)
                        : running);
    }

    /** Waits for an answer, since the kernel also accepts connections for a process that is frozen. */
    private boolean responds(String endpoint) {
        Address address = Address.parse(endpoint);
        try (Socket socket = HostNames.connect(address.host(), address.port(), PROBE_TIMEOUT, Socket::new)) {
            socket.setSoTimeout((int) PROBE_TIMEOUT.toMillis());
            socket.getOutputStream().write(FirstPacket.offeringTls(PROBE_TOKEN));
            var _ = socket.getInputStream().read();
            silent.remove(endpoint);
            return true;
        } catch (IOException e) {
            if (silent.add(endpoint)) {
                LOG.warn(
                        "gateway {} does not respond; trying to take over its agentless hosts: {}",
                        endpoint,
                        Sockets.errorMessage(e));
            }
            return false;
        }
    }

    @Override
    public void close() {
        endpoints = Map.of();
        threads.shutdownNow();
    }
}
