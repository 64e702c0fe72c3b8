package io.usher.node.gateway.agentless;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.client.SiteClient;
import io.usher.core.model.host.HostId;
import io.usher.node.agent.AgentThreads;
import io.usher.node.config.Address;
import io.usher.node.gateway.SessionReachability;
import io.usher.node.gateway.config.ExporterConfig;
import io.usher.node.process.DaemonThreads;
import io.usher.node.process.KernelBootClock;
import io.usher.node.rdp.AcceptedClients;
import io.usher.node.rdp.Direction;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.rdp.ListenerSettings;
import io.usher.node.rdp.RdpListener;
import io.usher.node.rdp.Routing;
import io.usher.node.ticket.Fingerprint;
import io.usher.node.ticket.TicketCodec;
import io.usher.node.ticket.TicketDecoding;
import io.usher.node.tls.TrustSource;
import io.usher.node.wire.BrokerConnections;
import io.usher.node.wire.BrokerSecurity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agentless hosts that this gateway proxies. It polls the brokers for agentless hosts, and takes on those that
 * respond to RDP and that no other responding gateway proxies. All their users connect to one listener, which picks the
 * host from the ticket.
 */
public final class AgentlessHosts implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AgentlessHosts.class);
    private static final Duration LOOK = Duration.ofSeconds(5);
    private static final Duration TAKEOVER_TIMEOUT = Duration.ofSeconds(6);
    private static final Duration PEER_INTERVAL = Duration.ofMillis(250);

    /** A broker limits the streams of one connection. */
    private static final int AGENTS_PER_CONNECTION = 50;

    private final Settings settings;
    private final AgentThreads threads;
    private final KernelBootClock clock = new KernelBootClock();
    private final List<BrokerConnections> connections = new ArrayList<>();
    private final Map<Fingerprint, ProxiedHost> served = new ConcurrentHashMap<>();
    private final AgentlessHostQuery query;
    private final SiteClient brokers;
    private final PeerGateways peers;
    private final IdentityProbe identities = new IdentityProbe();
    private final PrometheusRegistry registry;
    private final ExporterMetrics metrics = new ExporterMetrics(served.values());
    private volatile Optional<ExporterClient> exporters = Optional.empty();
    private Optional<Integer> agentCheckPort = Optional.empty();
    private boolean isStarted;
    private final Set<HostId> probing = new HashSet<>();
    private boolean isListing;
    private final RdpListener listener;
    private final ScheduledExecutorService timer = DaemonThreads.timer("agentless-hosts");

    /**
     * The settings of this part of a gateway.
     *
     * @param listen where users connect
     * @param advertise where clients and other gateways reach that
     * @param brokers addresses of brokers, host:port
     * @param security how the gateway authenticates to them
     * @param accepted which clients are accepted
     */
    public record Settings(
            Address listen,
            Address advertise,
            List<String> brokers,
            BrokerSecurity security,
            AcceptedClients accepted) {
        public Settings {
            brokers = List.copyOf(brokers);
        }
    }

    /**
     * Opens the listener.
     *
     * @throws IOException if the address cannot be listened on
     */
    public AgentlessHosts(Settings settings, SiteClient brokers, PrometheusRegistry registry) throws IOException {
        this.settings = settings;
        this.query = new AgentlessHostQuery(brokers);
        this.brokers = brokers;
        this.registry = registry;
        this.peers = new PeerGateways(brokers, settings.advertise().toString(), TAKEOVER_TIMEOUT);
        Address listen = settings.listen();
        ListenerSettings.Limits limits = ListenerSettings.Limits.DEFAULT;
        this.listener = RdpListener.open(
                new InetSocketAddress(listen.host(), listen.port()),
                settings.accepted(),
                limits,
                limits.waiting(),
                this::direct);
        this.threads = AgentThreads.start();
    }

    /** Starts polling for agentless hosts. Only one instance of a gateway may be started at a time. */
    public void start() {
        metrics.register(registry);
        isStarted = true;
        repeat(this::look, LOOK);
        repeat(this::watchPeers, PEER_INTERVAL);
    }

    /** Returns where it listens. */
    public Address address() {
        return settings.listen();
    }

    /** Sets the port of the hosts' agent checks, and the CAs of their certificates. Connections stay open. */
    public void setChecks(Optional<Integer> port, Optional<TrustSource> ca) throws IOException {
        identities.trust(ca);
        timer.execute(() -> {
            if (!port.equals(agentCheckPort)) {
                agentCheckPort = port;
                served.values().forEach(host -> host.setAgentCheck(port));
            }
        });
    }

    /** Sets how windows_exporter is read. Connections stay open. */
    public void setExporter(Optional<ExporterConfig> config) throws IOException {
        Optional<ExporterClient> next = config.isPresent()
                ? Optional.of(new ExporterClient(config.get(), ExporterClient.TIMEOUT))
                : Optional.empty();
        timer.execute(() -> {
            served.values().forEach(host -> host.setExporter(next));
            exporters.ifPresent(ExporterClient::close);
            exporters = next;
        });
    }

    /** Returns what lets reconnects wait for the takeover of their host. */
    public SessionReachability reachability() {
        return peers;
    }

    private void repeat(Runnable task, Duration interval) {
        var _ = timer.scheduleWithFixedDelay(task, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private CompletionStage<Direction> direct(Routing routing, InetSocketAddress client) {
        if (routing instanceof Routing.Token probe && probe.text().equals(PeerGateways.PROBE_TOKEN)) {
            return CompletableFuture.completedFuture(Direction.Away.PROBE);
        }
        if (!(routing instanceof Routing.Token token)
                || !(TicketCodec.decode(token.text()) instanceof TicketDecoding.Decoded decoded)) {
            return CompletableFuture.completedFuture(new Direction.Away(GatewayReason.NO_TICKET, ""));
        }
        ProxiedHost host = served.get(decoded.ticket().host());
        return host == null
                ? CompletableFuture.completedFuture(new Direction.Away(GatewayReason.OTHER_HOST, ""))
                : host.router().direct(routing, client);
    }

    /** Runs on the timer, as everything below. */
    private void look() {
        served.values().forEach(ProxiedHost::look);
        list();
    }

    private void watchPeers() {
        peers.probeAll();
        if (peers.isAnySilent()) {
            list();
        }
    }

    private void list() {
        if (isListing) {
            return;
        }
        isListing = true;
        query.run()
                .whenCompleteAsync(
                        (hosts, failure) -> {
                            isListing = false;
                            if (failure == null) {
                                take(hosts);
                            } else {
                                LOG.debug("could not list agentless hosts", failure);
                            }
                        },
                        timer);
    }

    private void take(List<ListedHost> hosts) {
        peers.update(hosts);
        List<ListedHost> free = hosts.stream()
                .filter(host -> !peers.isAtPeer(host) || peers.isAtSilentPeer(host))
                .toList();
        served.values().removeIf(host -> {
            boolean isOver = host.isSilent() || free.stream().noneMatch(host.listed()::isAs);
            if (isOver) {
                host.close();
            }
            return isOver;
        });
        for (ListedHost host : free) {
            ProxiedHost proxied = served.get(ProxiedHost.fingerprint(host));
            if (proxied != null) {
                proxied.updateTrust(host);
            }
            if (proxied == null && probing.add(host.id())) {
                var _ = ProxiedHost.answers(host).thenAcceptAsync(answers -> takeOn(host, answers), timer);
            } else if (proxied != null && peers.isAtPeer(host)) {
                // The other gateway may still admit users, whose sessions the first inventory must not end.
                proxied.adoptSessions(host);
            }
        }
    }

    private void takeOn(ListedHost host, boolean answers) {
        probing.remove(host.id());
        if (!answers) {
            return;
        }
        try {
            ProxiedHost begun = new ProxiedHost(
                    host,
                    new IdentityCheck(host, identities, brokers, clock),
                    new ProxiedHost.CommandEnvironment(
                            settings.advertise().toString(), settings.brokers(), connection(), threads, clock));
            begun.setAgentCheck(agentCheckPort);
            begun.setExporter(exporters);
            served.put(ProxiedHost.fingerprint(host), begun);
            // Another broker may have failed together with the previous gateway; this one has just answered.
            begun.start(brokers.preferredBroker());
            LOG.info("proxying agentless host={} at {}", host.id(), host.address());
        } catch (IOException e) {
            LOG.warn("cannot proxy agentless host={}", host.id(), e);
        }
    }

    private BrokerConnections connection() throws IOException {
        int needed = served.size() / AGENTS_PER_CONNECTION + 1;
        while (connections.size() < needed) {
            connections.add(settings.security().connections("usher-gateway"));
        }
        return connections.get(needed - 1);
    }

    @Override
    public void close() {
        if (isStarted) {
            metrics.unregister(registry);
        }
        timer.shutdownNow();
        peers.close();
        listener.close();
        served.values().forEach(ProxiedHost::close);
        exporters.ifPresent(ExporterClient::close);
        threads.close();
        connections.forEach(BrokerConnections::close);
    }
}
