package io.usher.node.broker;

import io.grpc.BindableService;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.api.AgentGrpc;
import io.usher.node.api.BackupGrpc;
import io.usher.node.api.BrokerGrpc;
import io.usher.node.api.ClusterGrpc;
import io.usher.node.api.QueueGrpc;
import io.usher.node.api.ReplayGrpc;
import io.usher.node.api.SessionGrpc;
import io.usher.node.api.SignInGrpc;
import io.usher.node.api.SiteGrpc;
import io.usher.node.api.WhatIfGrpc;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.agent.AgentNotices;
import io.usher.node.api.agent.BrokerAgents;
import io.usher.node.api.agent.LocalAgents;
import io.usher.node.api.agent.LogonGrpc;
import io.usher.node.api.application.ApplicationGrpc;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.call.Tickets;
import io.usher.node.api.enrollment.EnrollmentGrpc;
import io.usher.node.api.enrollment.OwnSite;
import io.usher.node.api.mapping.RoleMapping;
import io.usher.node.api.membership.BrokerAddition;
import io.usher.node.api.membership.BrokerFacts;
import io.usher.node.api.membership.InvitedBrokers;
import io.usher.node.api.membership.PrimaryCalls;
import io.usher.node.api.membership.SiteUpgrade;
import io.usher.node.api.membership.SupportedLevels;
import io.usher.node.api.server.AllServices;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import io.usher.node.api.server.ServiceGate;
import io.usher.node.api.server.SiteServices;
import io.usher.node.api.watch.AssignmentWatches;
import io.usher.node.api.watch.WatchStreams;
import io.usher.node.config.ServerConfig;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.MissedArrivals;
import io.usher.node.oidc.OidcTokens;
import io.usher.node.peer.AuthorityLink;
import io.usher.node.peer.AuthorityService;
import io.usher.node.peer.GrpcPassOn;
import io.usher.node.peer.MembershipService;
import io.usher.node.peer.PeerChannels;
import io.usher.node.peer.PeerServer;
import io.usher.node.peer.PeerStatuses;
import io.usher.node.peer.QuestionLink;
import io.usher.node.peer.QuestionService;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.primary.JoiningBrokers;
import io.usher.node.primary.PingSchedule;
import io.usher.node.primary.PrimaryDuties;
import io.usher.node.primary.RoutedHostPings;
import io.usher.node.replication.GroupControl;
import io.usher.node.replication.raft.Replication;
import io.usher.node.telemetry.BuildVersion;
import io.usher.node.ticket.BrokerKey;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.tls.ReloadedTrust;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds what a broker serves to clients, agents and other brokers, and connects it with the other parts. */
final class BrokerServices {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerServices.class);

    private final ServerSettings settings;
    private final Foundation parts;
    private final BrokerThreads threads;
    private final CloseStack open;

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
            BrokerKey key) {}

    BrokerServices(ServerSettings settings, Foundation parts, BrokerThreads threads, CloseStack open) {
        this.settings = settings;
        this.parts = parts;
        this.threads = threads;
        this.open = open;
    }

    /** Starts the services. Whatever they open is closed with the other parts of the broker. */
    void serve() throws IOException {
        Calls calls = new Calls(parts.replication(), headers(), settings.api());
        WatchStreams watches = new WatchStreams(calls, parts.feed(), threads.wakeups());
        Tickets tickets = new Tickets(parts.key(), threads.signing());
        AgentNotices notices = open.add(new AgentNotices(calls, parts.feed()));
        AgentGrpc agents = agents(calls, notices);
        PeerStatuses others = others();
        ClusterGrpc cluster = cluster(calls, others);
        AssignmentWatches waiting = new AssignmentWatches(calls, tickets);
        ServiceGate gate = new ServiceGate(self(), agents::stop, List.of(watches::stop, waiting::stop));
        BrokersAndSite brokers = brokers(calls, watches, others);
        serveBrokers(cluster, brokers, new LocalAgents(calls, notices));
        Authorization door = door(calls);
        List<BindableService> own = List.of(
                brokers.forClients(),
                brokers.siteForClients(),
                new SessionGrpc(calls, tickets, watches),
                new QueueGrpc(calls, waiting),
                open.add(new WhatIfGrpc(calls)),
                replay(calls),
                open.add(new BackupGrpc(calls)),
                cluster,
                new SignInGrpc(calls, door),
                enrollment(calls),
                new LogonGrpc(calls, allAgents(calls, notices)),
                new ApplicationGrpc(calls, allAgents(calls, notices)),
                agents);
        SiteId site = new SiteId(parts.config().siteId());
        SiteServices services =
                new SiteServices(site, new Health(), door, Optional.of(gate), AllServices.of(calls, watches, own));
        ApiServer server = open.add(parts.common().api(parts.config()).serve(services));
        // Closed before the server, which waits for its calls: streams do not end by themselves.
        open.addAll(agents::stop, watches::stop, waiting::stop, server::beginStop);
        threads.repeat(settings.api().progressInterval(), watches::tellProgress);
        threads.repeat(AssignmentWatches.TICK, waiting::tick);
        BackgroundTasks.begin(threads, parts.replication(), gate, services.health());
        monitor(services, server);
    }

    private void monitor(SiteServices services, ApiServer server) throws IOException {
        if (parts.config().monitoring().isPresent()) {
            open.add(new MonitoringWiring(parts.config(), parts.common().api(parts.config()), server, replica())
                    .open(
                            parts.config().monitoring().get(),
                            settings.server(),
                            services.authorization(),
                            services.health()));
        }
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

    private AgentGrpc agents(Calls calls, AgentNotices notices) {
        PingSchedule schedule = new PingSchedule(parts.config().pingInterval());
        return new AgentGrpc(calls, new AgentGrpc.Collaborators(parts.pings(), schedule, notices));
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

    private Optional<TlsDirectory> tlsDirectory() {
        return parts.config().security().tlsDirectory().map(TlsDirectory::new);
    }

    private Authorization door(Calls calls) throws IOException {
        settings.administrators()
                .forEach(identity -> RoleMapping.warning(identity)
                        .ifPresent(warning -> LOG.warn("security.administrators: {}", warning)));
        Optional<OidcTokens> tokens = settings.oidc().isPresent()
                ? Optional.of(open.add(OidcTokens.start(settings.oidc().get(), Clock.systemUTC())))
                : Optional.empty();
        CatchUpCheck catchUp = new CatchUpCheck(parts.replication());
        threads.repeat(CatchUpCheck.TICK, catchUp::tick);
        Optional<Path> authorities = settings.server().tls().flatMap(ApiServerSettings.Tls::clientAuthorities);
        Optional<ReloadedTrust> trust =
                authorities.isPresent() ? Optional.of(ReloadedTls.trust(authorities.get())) : Optional.empty();
        Predicate<SSLSession> showsRevoked =
                session -> trust.isPresent() && trust.get().isRevoked(session);
        return new Authorization(
                        parts.replication()::roles, settings.administrators(), tokens, catchUp::isDone, showsRevoked)
                .withSignIns(
                        calls, certificate -> trust.isPresent() && trust.get().isRevoked(certificate));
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

    /** Serves other brokers in the same way as clients, except that a call of another broker is not forwarded again. */
    private void serveBrokers(ClusterGrpc cluster, BrokersAndSite services, LocalAgents agents) throws IOException {
        JoiningBrokers newcomers = services.newcomers();
        MembershipService members = new MembershipService(
                new SiteId(parts.config().siteId()),
                parts.replication(),
                parts.channels(),
                newcomers,
                parts.belonging()::met);
        open.add(PeerServer.start(
                settings.replication().group(),
                parts.replication().endpoint(),
                parts.duties(),
                List.of(
                        cluster,
                        services.forPeers(),
                        services.siteForPeers(),
                        members,
                        new QuestionService(agents),
                        new AuthorityService(tlsDirectory(), threads.disk()))));
        tlsDirectory()
                .map(directory -> new CertificateKeeper(
                        directory,
                        parts.config(),
                        parts.replication()::members,
                        new AuthorityLink(parts.channels()),
                        threads.disk()))
                .ifPresent(keeper -> threads.repeat(CertificateKeeper.TICK, keeper::tick));
    }

    private record BrokersAndSite(
            JoiningBrokers newcomers,
            BrokerGrpc forClients,
            BrokerGrpc forPeers,
            SiteGrpc siteForClients,
            SiteGrpc siteForPeers) {}

    private BrokersAndSite brokers(Calls calls, WatchStreams watches, PeerStatuses others) throws IOException {
        Replication replication = parts.replication();
        GroupControl control = replication.control();
        JoiningBrokers newcomers = new JoiningBrokers();
        BrokerAddition admissions = new BrokerAddition(control, newcomers);
        threads.repeat(InvitedBrokers.TICK, new InvitedBrokers(calls, control, admissions)::tick);
        PrimaryCalls anywhere = new PrimaryCalls(control, new GrpcPassOn(replication::otherPrimary, parts.channels()));
        PrimaryCalls hereOnly = PrimaryCalls.hereOnly(control);
        SupportedLevels levels = new SupportedLevels(control.self(), BuildVersion.text(), others);
        return new BrokersAndSite(
                newcomers,
                new BrokerGrpc(calls, watches, anywhere, admissions, others),
                new BrokerGrpc(calls, watches, hereOnly, admissions, others),
                new SiteGrpc(calls, new SiteUpgrade(anywhere, levels)),
                new SiteGrpc(calls, new SiteUpgrade(hereOnly, levels)));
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

    private OwnReplica replica() {
        return OwnReplica.of(parts.replication(), parts.belonging(), parts.arrivals(), parts.config());
    }

    private ClusterGrpc cluster(Calls calls, PeerStatuses others) throws IOException {
        ServerConfig config = parts.config();
        BrokerFacts facts = new BrokerFacts(
                config.siteId(),
                config.api().advertise().toString(),
                config.self().raft().toString(),
                BuildVersion.text(),
                Instant.now(),
                parts.replication().group());
        return new ClusterGrpc(calls, replica(), others, facts, threads.disk());
    }
}
