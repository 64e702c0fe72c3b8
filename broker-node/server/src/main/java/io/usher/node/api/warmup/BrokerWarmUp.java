package io.usher.node.api.warmup;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.usher.core.command.Command;
import io.usher.core.command.CreatePool;
import io.usher.core.command.CreateResource;
import io.usher.core.command.FoundSite;
import io.usher.core.command.RegisterHost;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.SessionGrpc;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.call.Tickets;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.server.ApiPort;
import io.usher.node.api.server.Health;
import io.usher.node.api.server.SiteServices;
import io.usher.node.api.watch.WatchStreams;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.process.WarmUp;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import io.usher.node.replication.client.ThrowawayBroker;
import io.usher.node.ticket.BrokerKey;
import io.usher.node.ticket.HostKey;
import io.usher.node.wire.InProcessLink;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.SessionServiceGrpc.SessionServiceBlockingStub;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;

/** Lists and assigns sessions in a throwaway site, through the same services and checks as a client does. */
public final class BrokerWarmUp implements WarmUp.Exercise {

    /** The JVM compiles a method after some hundred calls. */
    private static final int ROUNDS = 12;

    private static final int USERS_PER_ROUND = 50;
    private static final int HOSTS = 8;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final SiteId SITE = new SiteId("warm-up");
    private static final PoolId POOL = new PoolId("pool");
    private static final ResourceId DESKTOP = new ResourceId("desktop");

    private final ReplicatedBroker site = new ThrowawayBroker();
    private final InProcessLink link = new InProcessLink();
    private final Server server;
    private final ManagedChannel channel;
    private int users;

    public BrokerWarmUp() throws IOException {
        createSite();
        server = ApiPort.inProcess(link, services()).start();
        channel = link.connect();
    }

    private void createSite() {
        submit(new FoundSite(SITE, "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        submit(new CreatePool(POOL, "", PoolSettings.DEFAULTS));
        submit(new CreateResource(
                DESKTOP, ResourceKind.DESKTOP, new ResourceSettings("", ResourceState.ENABLED, "", List.of(POOL), "")));
        HostSettings settings = new HostSettings(HostPolicy.INHERITED, LogonControl.ENABLED, "");
        for (int number = 1; number <= HOSTS; number++) {
            HostId host = new HostId("host-" + number);
            submit(new RegisterHost(host, POOL, HostKey.generate().instance(), host + ":3389", settings));
        }
    }

    private void submit(Command command) {
        site.submit(new Submission(command, Optional.empty(), Deadline.after(TIMEOUT)))
                .toCompletableFuture()
                .join();
    }

    private SiteServices services() {
        Calls calls = new Calls(site, new Headers(new BrokerId("broker"), () -> 1), ApiSettings.DEFAULTS);
        Executor direct = Runnable::run;
        SessionGrpc sessions = new SessionGrpc(
                calls,
                new Tickets(BrokerKey.ephemeral(), direct),
                new WatchStreams(calls, new EventFeed(FeedLimits.DEFAULTS, direct), direct));
        Authorization local = new Authorization(() -> RoleTable.EMPTY, List.of());
        return new SiteServices(SITE, new Health(), local, Optional.empty(), List.of(sessions));
    }

    @Override
    public int rounds() {
        return ROUNDS;
    }

    @Override
    public void round() {
        SessionServiceBlockingStub client =
                SessionServiceGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT);
        for (int i = 0; i < USERS_PER_ROUND; i++) {
            String user = "user-" + ++users;
            client.listSessions(ListSessionsRequest.newBuilder().setUser(user).build());
            client.assignSession(AssignSessionRequest.newBuilder()
                    .setUser(user)
                    .setResource(Names.of(DESKTOP))
                    .setRequestId(UUID.randomUUID().toString())
                    .build());
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        link.close();
    }
}
