package io.usher.it.cluster;

import com.google.protobuf.Message;
import com.google.protobuf.util.Durations;
import io.grpc.MethodDescriptor;
import io.usher.client.CallFailedException;
import io.usher.client.SiteClient;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListHostsRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Simulated hosts that outlive this process, and a desktop that a {@link LocalSite} publishes from them. */
final class LocalHosts {
    static final int COUNT = 4;
    static final String POOL = "office";
    static final String DESKTOP = "desktop";

    /** The longest that a pool allows: nobody connects to these hosts, so a session ends with its ticket. */
    private static final int TICKET_SECONDS = 60;

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final KnownProcess agent;
    private final Path log;
    private final List<String> brokers;
    private final List<String> command;

    /** @param port on which all hosts accept RDP clients */
    LocalHosts(Path folder, List<String> brokers, int port, Installation installation) {
        this.agent = new KnownProcess("the agent", folder.resolve("agent.pid"));
        this.log = folder.resolve("agent.log");
        this.brokers = brokers;
        this.command = installation.command(
                LocalSite.JVM_OPTIONS,
                List.of(
                        "agent",
                        "--source=simulate",
                        "--simulate-hosts=" + COUNT,
                        "--host-id=desk",
                        "--host-pool=" + POOL,
                        "--host-endpoint=127.0.0.1:" + port,
                        "--brokers=" + String.join(",", brokers)));
    }

    /** Creates and starts what is missing, and waits until the hosts take users. */
    void start() {
        try (SiteClient site =
                SiteClient.to(brokers.toArray(String[]::new)).timeout(TIMEOUT).build()) {
            publish(site);
            if (agent.find().isEmpty()) {
                startAgent(site);
            }
        }
    }

    /** Returns whether the agent ended by itself. */
    boolean stop() {
        return agent.stop(LocalSite.STOP_LIMIT);
    }

    private void startAgent(SiteClient site) {
        // A restarted site still shows the hosts of the previous agent as up.
        List<String> earlier = hosts(site).stream().map(Host::getIncarnation).toList();
        agent.start(command, log);
        Waiting.until("the simulated hosts; see " + log, TIMEOUT, () -> {
            if (agent.find().isEmpty()) {
                throw new IllegalStateException("the agent of the simulated hosts has ended; see " + log);
            }
            long ready = hosts(site).stream()
                    .filter(host -> !earlier.contains(host.getIncarnation()))
                    .filter(host -> host.getState() == Host.State.STATE_UP
                            && host.getLoad().getMemoryTotalBytes() > 0)
                    .count();
            return ready >= COUNT;
        });
    }

    private static List<Host> hosts(SiteClient site) {
        return site.call(HostServiceGrpc.getListHostsMethod(), ListHostsRequest.getDefaultInstance())
                .getHostsList();
    }

    private static void publish(SiteClient site) {
        Pool.Builder pool = Pool.newBuilder().setTicketLifetime(Durations.fromSeconds(TICKET_SECONDS));
        createIfMissing(
                site,
                PoolServiceGrpc.getCreatePoolMethod(),
                CreatePoolRequest.newBuilder().setPoolId(POOL).setPool(pool).build());
        Resource.Builder desktop =
                Resource.newBuilder().setKind(Resource.Kind.KIND_DESKTOP).addPools("pools/" + POOL);
        createIfMissing(
                site,
                ResourceServiceGrpc.getCreateResourceMethod(),
                CreateResourceRequest.newBuilder()
                        .setResourceId(DESKTOP)
                        .setResource(desktop)
                        .build());
    }

    private static <Q extends Message> void createIfMissing(
            SiteClient site, MethodDescriptor<Q, ? extends Message> method, Q request) {
        try {
            site.call(method, request);
        } catch (CallFailedException e) {
            if (!e.reason().orElse("").endsWith("_EXISTS")) {
                throw e;
            }
        }
    }
}
