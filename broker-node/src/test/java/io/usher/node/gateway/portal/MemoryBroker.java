package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.BindableService;
import io.usher.core.command.Command;
import io.usher.core.command.FoundSite;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.command.RegisterBroker;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.node.api.AllServices;
import io.usher.node.api.FakeControl;
import io.usher.node.api.QueueGrpc;
import io.usher.node.api.SampleAuthority;
import io.usher.node.api.SampleConfig;
import io.usher.node.api.SampleSignIns;
import io.usher.node.api.SessionGrpc;
import io.usher.node.api.SignInGrpc;
import io.usher.node.api.SiteGrpc;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.agent.AgentGrpc;
import io.usher.node.api.agent.AgentNotices;
import io.usher.node.api.agent.BrokerAgents;
import io.usher.node.api.agent.HostAccountProbe;
import io.usher.node.api.agent.HostHealthGrpc;
import io.usher.node.api.agent.LocalAgents;
import io.usher.node.api.agent.LogonGrpc;
import io.usher.node.api.agent.ShadowGrpc;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.call.Tickets;
import io.usher.node.api.factor.SecondFactorGrpc;
import io.usher.node.api.gateway.GatewayConfigGrpc;
import io.usher.node.api.gateway.PendingTests;
import io.usher.node.api.mapping.BrokerMapping;
import io.usher.node.api.membership.PrimaryCalls;
import io.usher.node.api.membership.SiteUpgrade;
import io.usher.node.api.membership.SupportedLevels;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import io.usher.node.api.siteconfig.ConfigHooks;
import io.usher.node.api.siteconfig.SiteConfigGrpc;
import io.usher.node.api.watch.AssignmentWatches;
import io.usher.node.api.watch.WatchStreams;
import io.usher.node.command.Run;
import io.usher.node.command.SampleGroup;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.node.factor.SiteKeys;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.primary.HostPings;
import io.usher.node.primary.PingAnswer;
import io.usher.node.primary.PingSchedule;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.siteconfig.section.SiteSections;
import io.usher.node.ticket.BrokerKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;
import java.util.function.Supplier;

/** The real API and core on loopback, over a log in memory whose clock the test moves. */
final class MemoryBroker implements AutoCloseable {
    private final EventFeed feed = new EventFeed(FeedLimits.DEFAULTS, ForkJoinPool.commonPool());
    private final LocalReplicatedBroker log = new LocalReplicatedBroker(feed);
    private final Queue<Command> written = new ConcurrentLinkedQueue<>();
    private final Calls calls = new Calls(
            log,
            new Headers(new BrokerId("b1"), () -> 1),
            ApiSettings.DEFAULTS,
            () -> Instant.ofEpochMilli(log.now().epochMillis()));
    private final AgentNotices notices = new AgentNotices(calls, feed);
    private final BrokerKey key = BrokerKey.ephemeral();
    private final ApiServer server;

    MemoryBroker(Path folder) throws IOException {
        log.apply(new FoundSite(new SiteId("bremen"), "", SiteSettings.DEFAULTS));
        log.apply(new RaiseFeatureLevel(FeatureLevel.highest()));
        log.onSubmit(written::add);
        Authorization authorization =
                new Authorization(this::roles, List.of()).withSignIns(calls, certificate -> false);
        server = ApiServer.start(
                new ApiServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), 1 << 20),
                new Health(),
                authorization,
                services(authorization, folder));
        log.apply(new RegisterBroker(
                new BrokerId("b1"), address(), BrokerMapping.ticketKey(key.encodedPublicKey()), "test"));
    }

    private RoleTable roles() {
        return calls.open()
                .read(Freshness.STALE, BrokerView::roles)
                .toCompletableFuture()
                .join()
                .value();
    }

    private List<BindableService> services(Authorization authorization, Path folder) {
        WatchStreams watches = new WatchStreams(calls, feed, Runnable::run);
        Tickets tickets = new Tickets(key, Runnable::run);
        FakeControl control = new FakeControl(log);
        Supplier<List<BrokerAgents>> agents = () -> List.of(new LocalAgents(calls, notices));
        HostPings pings = (ping, deadline) ->
                CompletableFuture.completedFuture(new PingAnswer.Renewed(log.now(), Duration.ofMinutes(1)));
        ConfigStore store = SampleConfig.store(log, folder);
        ConfigHooks hooks = new ConfigHooks();
        return AllServices.of(
                calls,
                watches,
                new SiteConfigGrpc(calls, SiteSections.CATALOG, store, hooks),
                List.of(
                        new SiteGrpc(
                                calls,
                                new SiteUpgrade(
                                        PrimaryCalls.hereOnly(control),
                                        new SupportedLevels(control.self(), "", control),
                                        FakeControl::savedBackup)),
                        SampleGroup.service(calls, log, ""),
                        new SessionGrpc(calls, tickets, watches),
                        new QueueGrpc(calls, new AssignmentWatches(calls, tickets)),
                        new SignInGrpc(calls, authorization),
                        new SecondFactorGrpc(
                                calls,
                                new SiteKeys(new SiteKeyFiles(folder), List::of, Runnable::run),
                                authorization.staff(),
                                Runnable::run),
                        SampleSignIns.attempts(calls, control),
                        SampleAuthority.service(calls),
                        new LogonGrpc(calls, agents, authorization.signIns()),
                        new ShadowGrpc(calls, agents),
                        new GatewayConfigGrpc(calls, store, new PendingTests())
                                .addTo(hooks, new HostAccountProbe(List::of)::run),
                        new HostHealthGrpc(calls, agents),
                        new AgentGrpc(
                                calls,
                                new AgentGrpc.Collaborators(
                                        pings,
                                        new PingSchedule(Duration.ofSeconds(1)),
                                        notices,
                                        (_, _, _) -> Optional.empty()))));
    }

    String address() {
        return "127.0.0.1:" + server.port();
    }

    /** Runs a command as an administrator. */
    String usher(String line) {
        Run run = Run.in(Map.of("USHER_SERVER", address()), (line + " --timeout=60s").split(" "));
        assertThat(run.exit()).as(line + ": " + run.err()).isZero();
        return run.out();
    }

    void elapse(Duration time) {
        log.elapse(time);
    }

    /** The commands that calls have submitted, whether or not the core has accepted them. */
    Queue<Command> written() {
        return written;
    }

    <T> T read(Function<BrokerView, T> query) {
        return calls.open()
                .read(Freshness.STALE, query)
                .toCompletableFuture()
                .join()
                .value();
    }

    @Override
    public void close() {
        server.close();
        notices.close();
    }
}
