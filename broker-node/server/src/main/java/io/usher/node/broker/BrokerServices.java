package io.usher.node.broker;

import io.grpc.BindableService;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.accessrecord.AccessRecord;
import io.usher.node.api.AllServices;
import io.usher.node.api.ClusterGrpc;
import io.usher.node.api.QueueGrpc;
import io.usher.node.api.ReplayGrpc;
import io.usher.node.api.SessionGrpc;
import io.usher.node.api.SignInGrpc;
import io.usher.node.api.WhatIfGrpc;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.access.StaffAccounts;
import io.usher.node.api.agent.AgentGrpc;
import io.usher.node.api.agent.AgentNotices;
import io.usher.node.api.agent.BrokerAgents;
import io.usher.node.api.agent.HostAccountProbe;
import io.usher.node.api.agent.HostAccountRechecks;
import io.usher.node.api.agent.HostHealthGrpc;
import io.usher.node.api.agent.LocalAgents;
import io.usher.node.api.agent.LogonGrpc;
import io.usher.node.api.agent.ShadowGrpc;
import io.usher.node.api.application.MissingApplications;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.call.Tickets;
import io.usher.node.api.enrollment.EnrollmentGrpc;
import io.usher.node.api.enrollment.OwnSite;
import io.usher.node.api.gateway.GatewayConfigGrpc;
import io.usher.node.api.gateway.SharedAddressGrpc;
import io.usher.node.api.gateway.SharedCertificates;
import io.usher.node.api.membership.BrokerFacts;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.Health;
import io.usher.node.api.server.ServiceGate;
import io.usher.node.api.server.SiteServices;
import io.usher.node.api.siteconfig.BrokerSections;
import io.usher.node.api.siteconfig.ConfigHooks;
import io.usher.node.api.watch.AssignmentWatches;
import io.usher.node.api.watch.WatchStreams;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.MissedArrivals;
import io.usher.node.peer.AccessRecordService;
import io.usher.node.peer.AuthorityService;
import io.usher.node.peer.MembershipService;
import io.usher.node.peer.PeerChannels;
import io.usher.node.peer.PeerServer;
import io.usher.node.peer.PeerStatuses;
import io.usher.node.peer.QuestionLink;
import io.usher.node.peer.QuestionService;
import io.usher.node.peer.SiteKeyService;
import io.usher.node.peer.TemplateCatalogService;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.primary.PingSchedule;
import io.usher.node.primary.PrimaryDuties;
import io.usher.node.primary.RoutedHostPings;
import io.usher.node.replication.raft.Replication;
import io.usher.node.telemetry.BuildVersion;
import io.usher.node.ticket.BrokerKey;
import io.usher.node.wire.VirtualIps;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Builds what a broker serves to clients, agents and other brokers, and connects it with the other parts. */
final class BrokerServices {

    private final ServerSettings settings;
    private final Foundation parts;
    private final BrokerThreads threads;
    private final CloseStack open;
    private final SiteKeyFiles factorKeys;
    private final Succession succession;
    private final BackupWiring backups;
    private final ConfigHooks configHooks = new ConfigHooks();
    private final BrokerSections sections;
    private final NotificationWiring notifications;
    private final StallCheck stalls;
    private final CatalogWiring applications;

    /** The parts that the services of a broker need. */
    record Foundation(
            ServerConfig config,
            SharedResources common,
            Replication replication,
            MembershipCheck belonging,
            EventFeed feed,
            MissedArrivals arrivals,
            PrimaryDuties duties,
            RoutedHostPings pings,
            PeerChannels channels,
            BrokerKey key,
            AccessRecord record) {}

    BrokerServices(ServerSettings settings, Foundation parts, BrokerThreads threads, CloseStack open) {
        this.settings = settings;
        this.parts = parts;
        this.threads = threads;
        this.open = open;
        this.backups = BackupWiring.begin(parts, threads, open);
        this.sections = new BrokerSections(self(), configHooks, others());
        this.succession = new Succession(parts.replication(), parts.channels());
        this.factorKeys = new SiteKeyFiles(parts.config().storage().directory());
        this.notifications = new NotificationWiring(parts, threads);
        this.applications = open.add(new CatalogWiring(parts, threads));
        this.stalls = new StallCheck(parts.replication(), parts.replication()::appliedIndex, parts.replication()::disk);
    }

    /** Starts the services. Whatever they open is closed with the other parts of the broker. */
    void serve() throws IOException {
        notifications.begin(sections);
        Calls calls = new Calls(parts.replication(), headers(), settings.api());
        serve(
                calls,
                new Tickets(parts.key(), threads.signing()),
                new WatchStreams(calls, parts.feed(), threads.wakeups()),
                open.add(new AgentNotices(calls, parts.feed())));
    }

    /** As {@link Succession#resign}. */
    void resign() {
        succession.resign();
    }

    private void serve(Calls calls, Tickets tickets, WatchStreams watches, AgentNotices notices) throws IOException {
        AgentGrpc agents = agents(calls, notices);
        PrimaryServices primary = primaryServices(calls, watches);
        ServingReplica replica = replica(calls, primary);
        ClusterGrpc cluster = cluster(calls, replica).reporting(sections);
        AssignmentWatches waiting = new AssignmentWatches(calls, tickets);
        ServiceGate gate = gate(agents, watches, waiting);
        RotationWiring rotation = new RotationWiring(calls, parts, threads);
        serveBrokers(calls, cluster, primary, new LocalAgents(calls, notices), rotation);
        var door = new AuthorizationWiring(settings, parts.replication(), threads, open).begin(calls, rotation);
        PrimaryServices.Services forwarded = primary.forClients();
        List<BindableService> own = List.of(
                forwarded.brokers(),
                forwarded.site(),
                forwarded.attempts(),
                new SessionGrpc(calls, tickets, watches),
                new QueueGrpc(calls, waiting),
                open.add(new WhatIfGrpc(calls)),
                HistoryWiring.serve(calls, parts.replication(), threads),
                replay(calls),
                ReportWiring.serve(calls, parts, threads, open),
                open.add(backups.forClients(calls)),
                cluster,
                new SignInGrpc(calls, door),
                enrollment(calls),
                sharedAddress(calls),
                gatewayConfig(calls, primary, allAgents(calls, notices)),
                rotation.forClients(),
                SiteKeyKeeper.serve(calls, factorKeys, door.staff(), parts, threads),
                logons(calls, notices, door),
                new HostHealthGrpc(calls, allAgents(calls, notices)),
                new ShadowGrpc(calls, allAgents(calls, notices)),
                applications.serve(calls, allAgents(calls, notices), threads),
                agents);
        var all = AllServices.of(calls, watches, SiteConfigWiring.service(calls, parts, threads, configHooks), own);
        SiteServices services = new SiteServices(site(), new Health(), door, Optional.of(gate), all);
        ApiServer server = listen(services, agents, watches, waiting);
        tick(watches, waiting, gate, services.health());
        monitor(services, server, calls, cluster, replica);
    }

    private ServiceGate gate(AgentGrpc agents, WatchStreams watches, AssignmentWatches waiting) {
        return new ServiceGate(self(), agents::stop, List.of(watches::stop, waiting::stop))
                .stalledIf(stalls::isStalled);
    }

    private PrimaryServices primaryServices(Calls calls, WatchStreams watches) {
        StaffAccounts staff = new StaffAccounts(settings.administrators());
        PrimaryServices primary = new PrimaryServices(calls, parts, watches, others(), staff, backups);
        primary.begin(threads);
        return primary;
    }

    private ApiServer listen(SiteServices services, AgentGrpc agents, WatchStreams watches, AssignmentWatches waiting)
            throws IOException {
        ApiServer server = open.add(parts.common().api(parts.config()).serve(services));
        // Closed before the server, which waits for its calls: streams do not end by themselves.
        open.addAll(agents::stop, watches::stop, waiting::stop, server::beginStop);
        return server;
    }

    private void tick(WatchStreams watches, AssignmentWatches waiting, ServiceGate gate, Health health) {
        threads.repeat(settings.api().progressInterval(), watches::tellProgress);
        threads.repeat(AssignmentWatches.TICK, waiting::tick);
        BackgroundTasks.begin(threads, parts.replication(), gate, health, stalls);
        succession.begin(threads);
    }

    private void monitor(
            SiteServices services, ApiServer server, Calls calls, ClusterGrpc cluster, ServingReplica replica)
            throws IOException {
        HeapUsage heap = new HeapUsage();
        threads.repeat(HeapUsage.TICK, () -> calls.heap().sample(heap.livePercent()));
        ConditionMonitor conditions = new ConditionMonitor(cluster::conditions);
        threads.repeat(ConditionMonitor.TICK, conditions::tick);
        notifications.alertOf(conditions::latest);
        open.add(new MonitoringWiring(parts, server, replica, conditions)
                .begin(settings.server(), services, sections, threads));
    }

    private Supplier<List<BrokerAgents>> allAgents(Calls calls, AgentNotices notices) {
        LocalAgents local = new LocalAgents(calls, notices);
        return () -> Stream.concat(
                        Stream.of(local),
                        parts.replication().members().all().stream()
                                .filter(peer -> !peer.id().equals(self()))
                                .map(peer -> new QuestionLink(peer, parts.channels())))
                .toList();
    }

    private LogonGrpc logons(Calls calls, AgentNotices notices, Authorization door) {
        threads.repeat(
                HostAccountRechecks.INTERVAL, new HostAccountRechecks(calls, new LocalAgents(calls, notices))::tick);
        return new LogonGrpc(calls, allAgents(calls, notices), door.signIns());
    }

    private AgentGrpc agents(Calls calls, AgentNotices notices) {
        PingSchedule schedule = new PingSchedule(parts.config().pingInterval());
        MissingApplications causes = new MissingApplications(applications.catalogs());
        return new AgentGrpc(calls, new AgentGrpc.Collaborators(parts.pings(), schedule, notices, causes));
    }

    private EnrollmentGrpc enrollment(Calls calls) {
        ServerConfig config = parts.config();
        OwnSite site = new OwnSite(
                new SiteId(config.siteId()),
                new BrokerId(config.brokerId()),
                config.api().advertise().toString(),
                settings.administrators());
        return new EnrollmentGrpc(calls, tlsDirectory(), site, Clock.systemUTC());
    }

    private GatewayConfigGrpc gatewayConfig(Calls calls, PrimaryServices primary, Supplier<List<BrokerAgents>> agents) {
        return SiteConfigWiring.forGateways(calls, parts, threads, primary.gatewayTests())
                .addTo(configHooks, new HostAccountProbe(agents)::run);
    }

    private SharedAddressGrpc sharedAddress(Calls calls) {
        return new SharedAddressGrpc(
                calls,
                new SharedCertificates(tlsDirectory(), threads.disk()),
                address -> CompletableFuture.supplyAsync(() -> VirtualIps.isInUse(address), threads.probes()));
    }

    private Optional<TlsDirectory> tlsDirectory() {
        return parts.config().security().tlsDirectory().map(TlsDirectory::new);
    }

    private SiteId site() {
        return new SiteId(parts.config().siteId());
    }

    private BrokerId self() {
        return new BrokerId(parts.config().brokerId());
    }

    private ReplayGrpc replay(Calls calls) {
        return open.add(new ReplayGrpc(calls, parts.replication().recordedLog()));
    }

    private Headers headers() {
        return new Headers(self(), parts.replication()::term);
    }

    private void serveBrokers(
            Calls calls, ClusterGrpc cluster, PrimaryServices primary, LocalAgents agents, RotationWiring rotation)
            throws IOException {
        MembershipService members = new MembershipService(
                site(), parts.replication(), parts.channels(), primary.joiningBrokers(), parts.belonging()::met);
        PrimaryServices.Services local = primary.forPeers();
        List<BindableService> services = List.of(
                local.brokers(),
                local.site(),
                local.attempts(),
                cluster,
                primary.gatewayTests(),
                members,
                backups.forPeers(calls),
                succession.probes(),
                new AccessRecordService(parts.record()),
                new QuestionService(agents),
                new TemplateCatalogService(applications.catalogs()),
                rotation.forPeers(),
                new SiteKeyService(factorKeys, threads.disk()),
                new AuthorityService(tlsDirectory(), threads.disk()));
        open.add(PeerServer.start(
                settings.replication().group(), parts.replication().endpoint(), parts.duties(), services));
    }

    private PeerStatuses others() {
        ServerConfig config = parts.config();
        Replication replication = parts.replication();
        Map<BrokerId, String> apiAddresses = new TreeMap<>();
        config.group()
                .peers()
                .forEach(peer ->
                        apiAddresses.put(new BrokerId(peer.id()), peer.api().toString()));
        return new PeerStatuses(
                new BrokerId(config.brokerId()),
                replication::members,
                id -> ApiAddresses.of(replication, id).orElse(apiAddresses.getOrDefault(id, "")),
                parts.channels(),
                replication.group());
    }

    private ServingReplica replica(Calls calls, PrimaryServices primary) {
        Replication replication = parts.replication();
        return new ServingReplica(
                OwnReplica.of(replication, parts.belonging(), parts.arrivals(), parts.record(), parts.config())
                        .with(backups.backups()),
                calls.clocks(),
                List.of(
                        () -> stalls.conditions(replication.primary().isPresent()),
                        calls.heap()::conditions,
                        notifications::conditions,
                        primary::upgradeConditions));
    }

    private ClusterGrpc cluster(Calls calls, ServingReplica replica) {
        ServerConfig config = parts.config();
        BrokerFacts facts = new BrokerFacts(
                config.siteId(),
                config.api().advertise().toString(),
                config.self().raft().toString(),
                BuildVersion.text(),
                Instant.now(),
                parts.replication().group());
        return new ClusterGrpc(calls, replica, others(), facts, threads.disk());
    }
}
