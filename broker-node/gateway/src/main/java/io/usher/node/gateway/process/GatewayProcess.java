package io.usher.node.gateway.process;

import com.google.common.base.Ticker;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.client.SiteClient;
import io.usher.node.config.Address;
import io.usher.node.enrollment.CertificateRenewal;
import io.usher.node.gateway.AssigningRouter;
import io.usher.node.gateway.BrokerCheck;
import io.usher.node.gateway.GatewayMetrics;
import io.usher.node.gateway.LogonReports;
import io.usher.node.gateway.SessionRequests;
import io.usher.node.gateway.acme.CertificateMetrics;
import io.usher.node.gateway.acme.SiteChallenges;
import io.usher.node.gateway.acme.TrustedCertificates;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.gateway.config.PublishedPort;
import io.usher.node.gateway.portal.Assigner;
import io.usher.node.gateway.portal.Portal;
import io.usher.node.gateway.portal.SocketDirectory;
import io.usher.node.gateway.site.AgentlessFollower;
import io.usher.node.gateway.site.BypassWarning;
import io.usher.node.gateway.site.SignInChecks;
import io.usher.node.gateway.site.SignInMethods;
import io.usher.node.gateway.site.SiteFollower;
import io.usher.node.process.ShutdownSignal;
import io.usher.node.rdp.AcceptedClients;
import io.usher.node.rdp.Direction;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.rdp.ListenerSettings;
import io.usher.node.rdp.RdpListener;
import io.usher.node.rdp.Router;
import io.usher.node.siteconfig.section.PortalSection;
import io.usher.node.telemetry.BuildVersion;
import io.usher.node.tls.PortalFiles;
import io.usher.node.web.MonitoringPort;
import io.usher.node.wire.BrokerSecurity;
import io.usher.node.wire.ServiceManager;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A gateway process: one RDP listener for each published port, and the portal. Closing it ends every connection through
 * it.
 */
public final class GatewayProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayProcess.class);

    /** When another gateway fails, a thousand users arrive together, with up to two connections each. */
    private static final int BURST = 2048;

    /** An election takes a second or two, and a user at an RDP client waits somewhat longer than that. */
    private static final Duration ASSIGNMENT = Duration.ofSeconds(10);

    /**
     * The RDP listeners of the hosts wait for their own decision and for xrdp, and admit clients in turn. The gateway
     * waits longer than they do, so that it never cuts off a connection that a host would still accept.
     */
    private static final ListenerSettings.Limits LIMITS = new ListenerSettings.Limits(
                    Duration.ofSeconds(5), ASSIGNMENT.plusSeconds(2), Duration.ofSeconds(25), 256, 4096, 4096)
            .withBurst(BURST);

    /** Room for as many users as an RDP port has, plus their browsers' HTTP connections. */
    private static final ListenerSettings.Limits PORTAL_LIMITS = new ListenerSettings.Limits(
                    LIMITS.firstPacket(), LIMITS.decision(), LIMITS.connect(), 1024, 24_576, LIMITS.starting())
            .withBurst(BURST);

    /** A client may reconnect before its first connection has ended. */
    private static final int FEWEST_WAITING = 8;

    private final SiteClient client;
    private final LogonReports logons;
    private final OwnBroker ownBroker;
    private final SiteFollower site;
    private final AgentlessFollower agentless;
    private final List<RdpListener> listeners = new ArrayList<>();
    private final List<GatewayMetrics.Port> measured = new ArrayList<>();
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private Optional<Portal> portal = Optional.empty();
    private Optional<TrustedCertificates> trusted = Optional.empty();
    private Optional<MonitoringPort> monitoring = Optional.empty();
    private Optional<GatewayReports> reports = Optional.empty();
    private Optional<SharedAddressFollower> sharedAddress = Optional.empty();

    private GatewayProcess(SiteClient client, GatewayConfig config) {
        this.client = client;
        this.logons = new LogonReports(client, registry);
        this.ownBroker = new OwnBroker(client, config.brokers().get(0));
        this.site = new SiteFollower(client, config.name());
        this.agentless = new AgentlessFollower(config, client, registry);
    }

    /**
     * Runs a gateway until the process is asked to end.
     *
     * @throws IOException as {@link #start} does
     */
    public static void run(GatewayConfig config) throws IOException, InterruptedException {
        PortalRenewal.start(config.portal());
        GatewayProcess node = start(config);
        CertificateRenewal.of(config.tls(), config.brokers(), config.site()).ifPresent(renewal -> {
            renewal.repeat(node.client::call);
            new LearnedBrokers(config.brokers(), config.tls()).repeat(node.client::call);
        });
        VirtualIp virtualIp = new VirtualIp(
                SocketDirectory.runtimeDirectory(System.getenv()),
                config.portal().filter(portal -> portal.listen().isWildcard()).isPresent());
        node.sharedAddress = node.portal.map(portal -> new SharedAddressFollower(node.client, portal.tls(), virtualIp));
        node.report(config, virtualIp);
        ServiceManager.ready("accepting clients at "
                + node.measured.stream().map(GatewayMetrics.Port::listen).collect(Collectors.joining(", ")));
        node.ownBroker.start();
        node.portal.ifPresent(Portal::warmUp);
        ShutdownSignal.await(node, "gateway");
    }

    /**
     * Starts a gateway.
     *
     * @throws IOException if a file of the configuration cannot be read, or an address cannot be listened on
     */
    public static GatewayProcess start(GatewayConfig config) throws IOException {
        List<String> brokers = new LearnedBrokers(config.brokers(), config.tls()).all();
        SiteClient client = BrokerSecurity.of(config.tls(), config.site())
                .connections("usher-gateway")
                .client(brokers, ASSIGNMENT);
        GatewayProcess node = new GatewayProcess(client, config);
        try {
            for (PublishedPort port : config.ports()) {
                Router router = node.router(port.resource(), config);
                node.listen(port, config, new RdpListener.Destinations(router, Optional.empty()));
                LOG.info("serving resource {} at {}", port.resource(), port.listen());
            }
            node.agentless.follow(node.site);
            if (config.portal().isPresent()) {
                node.openPortal(config.portal().get(), config);
            }
            if (config.monitoring().isPresent()) {
                node.monitor(config.monitoring().get());
            }
            BypassWarning.follow(config, node.site);
            node.site.start();
            return node;
        } catch (IOException e) {
            node.close();
            throw e;
        }
    }

    /** Adds a gateway that {@link #start} has returned to the site's list, without a part in the virtual IP. */
    public void report(GatewayConfig config) {
        report(config, new VirtualIp(Optional.empty(), false));
    }

    private void report(GatewayConfig config, VirtualIp virtualIp) {
        reports = Optional.of(new GatewayReports(
                client,
                new GatewayDescription(config, BuildVersion.text(), virtualIp, site, trusted),
                new SignInChecks(() -> portal.map(Portal::methods).orElse(SignInMethods.NONE), Ticker.systemTicker())));
    }

    private Router router(String resource, GatewayConfig config) {
        AssigningRouter.Settings settings = new AssigningRouter.Settings(
                "resources/" + resource,
                config.name(),
                config.users().keepDomain(),
                config.users().perAddress());
        return new AssigningRouter(settings, new SessionRequests(client), logons);
    }

    private void openPortal(PortalConfig settings, GatewayConfig config) throws IOException {
        Portal opened = Portal.open(settings, site, new Assigner(client, config.name(), agentless, logons), registry);
        portal = Optional.of(opened);
        Router router = settings.resource()
                .map(resource -> router(resource, config))
                .orElse((routing, address) -> CompletableFuture.completedFuture(new Direction.Away(
                        GatewayReason.NO_RESOURCE, "RDP clients at the portal need portal.resource")));
        SiteChallenges challenges = new SiteChallenges(
                client, settings.tls().map(PortalConfig.Tls::ownNames).orElse(List.of()));
        listen(
                new PublishedPort(settings.listen(), settings.resource().orElse("")),
                config,
                new RdpListener.Destinations(
                        router,
                        Optional.of(new RdpListener.WebServer(
                                opened::socket,
                                challenges,
                                settings.tls().isPresent(),
                                settings.proxies()::contains))));
        Optional<PortalFiles> files = settings.tls().flatMap(PortalConfig.Tls::trustedFiles);
        files.ifPresent(found -> new CertificateMetrics(found).register(registry));
        trusted = files.map(found -> new TrustedCertificates(
                found, settings.tls().flatMap(PortalConfig.Tls::acmeState), challenges, opened.proxy()));
        trusted.ifPresentOrElse(
                found -> site.follow(new PortalSection(), found::apply), () -> site.overridden(new PortalSection()));
        LOG.info("the portal is at {}://{}/", settings.tls().isPresent() ? "https" : "http", settings.listen());
    }

    private void listen(PublishedPort port, GatewayConfig config, RdpListener.Destinations destinations)
            throws IOException {
        InetSocketAddress listen =
                new InetSocketAddress(port.listen().host(), port.listen().port());
        int waitingPerAddress = Math.max(FEWEST_WAITING, config.users().perAddress());
        AcceptedClients accepted = new AcceptedClients(
                config.clients().withoutTls(), config.clients().balancers());
        ListenerSettings.Limits limits = destinations.webServer().isPresent() ? PORTAL_LIMITS : LIMITS;
        RdpListener listener = RdpListener.open(listen, accepted, limits, waitingPerAddress, destinations);
        listeners.add(listener);
        measured.add(new GatewayMetrics.Port(port.listen().toString(), port.resource(), listener.counters()));
    }

    /** The configuration has been checked: the address is on loopback. */
    private void monitor(Address listen) throws IOException {
        registry.register(new GatewayMetrics(measured));
        BrokerCheck check = portal.isPresent() ? BrokerCheck.ofPortal(client) : BrokerCheck.ofGateway(client);
        monitoring = Optional.of(MonitoringPort.open(
                new InetSocketAddress(listen.host(), listen.port()),
                Optional.empty(),
                new MonitoringPort.Sources(registry, check::problem)));
    }

    /** Returns the addresses on which clients connect, in the order of the configuration. */
    public List<InetSocketAddress> addresses() {
        return listeners.stream().map(RdpListener::address).toList();
    }

    @Override
    public void close() {
        site.close();
        ownBroker.close();
        monitoring.ifPresent(MonitoringPort::close);
        sharedAddress.ifPresent(SharedAddressFollower::close);
        trusted.ifPresent(TrustedCertificates::close);
        listeners.forEach(RdpListener::close);
        portal.ifPresent(Portal::close);
        agentless.close();
        reports.ifPresent(GatewayReports::close);
        client.close();
    }
}
