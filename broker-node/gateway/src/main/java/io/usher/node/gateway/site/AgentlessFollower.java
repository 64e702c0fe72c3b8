package io.usher.node.gateway.site;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.client.SiteClient;
import io.usher.node.gateway.SessionReachability;
import io.usher.node.gateway.agentless.AgentlessHosts;
import io.usher.node.gateway.config.ExporterConfig;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.rdp.AcceptedClients;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.ProbeSteps;
import io.usher.node.siteconfig.section.AgentlessSection;
import io.usher.node.siteconfig.section.ExporterSection;
import io.usher.node.tls.TrustSource;
import io.usher.node.wire.BrokerSecurity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proxies agentless hosts as the gateway's file says, or else as the site does. Thread-safe. */
public final class AgentlessFollower implements SessionReachability, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentlessFollower.class);

    private final GatewayConfig config;
    private final SiteClient brokers;
    private final PrometheusRegistry registry;
    private volatile Optional<AgentlessHosts> running = Optional.empty();
    private Optional<ExporterConfig> exporter;
    private boolean isClosed;

    /** Opens nothing yet. */
    public AgentlessFollower(GatewayConfig config, SiteClient brokers, PrometheusRegistry registry) {
        this.config = config;
        this.brokers = brokers;
        this.registry = registry;
        this.exporter = config.agentless().flatMap(GatewayConfig.Agentless::exporter);
    }

    /**
     * Applies the file, and subscribes to the sections that it leaves to the site.
     *
     * @throws IOException if the file's settings cannot be used
     */
    public synchronized void follow(SiteFollower site) throws IOException {
        if (exporter.isPresent()) {
            site.overridden(new ExporterSection());
        } else {
            site.follow(new ExporterSection(), this::setExporter);
        }
        if (config.agentless().isPresent()) {
            GatewayConfig.Agentless file = config.agentless().get();
            site.overridden(new AgentlessSection());
            serve(new OwnEndpoint(file.listen(), file.advertise()), file.agentCheckPort(), file.ca());
        } else {
            site.follow(new AgentlessSection(), this::apply, (values, user, steps) -> probe(values, steps));
        }
    }

    private synchronized void setExporter(ConfigValues values) throws IOException {
        Optional<ExporterConfig> next = SiteValues.exporter(values);
        if (running.isPresent()) {
            running.get().setExporter(next);
        }
        exporter = next;
    }

    private synchronized void apply(ConfigValues values) throws IOException {
        if (values.isEmpty() || isClosed) {
            stop();
        } else {
            serve(
                    endpoint(values),
                    values.find(AgentlessSection.CHECK_PORT).map(Math::toIntExact),
                    SiteValues.trust(values, AgentlessSection.CA));
        }
    }

    /** A new port is opened before the old one is closed, so one that is taken interrupts nothing. */
    private void serve(OwnEndpoint own, Optional<Integer> checkPort, Optional<TrustSource> ca) throws IOException {
        if (isAt(own)) {
            running.orElseThrow().setChecks(checkPort, ca);
            return;
        }
        AgentlessHosts.Settings settings = new AgentlessHosts.Settings(
                own.listen(),
                own.advertise(),
                brokers.brokers(),
                BrokerSecurity.of(config.tls(), config.site()),
                new AcceptedClients(config.clients().withoutTls(), List.of()));
        AgentlessHosts next = new AgentlessHosts(settings, brokers, registry);
        try {
            next.setChecks(checkPort, ca);
            next.setExporter(exporter);
        } catch (IOException e) {
            next.close();
            throw e;
        }
        stop();
        next.start();
        running = Optional.of(next);
        LOG.info("accepting connections to agentless hosts at {}", own.advertise());
    }

    private void probe(ConfigValues values, ProbeSteps steps) throws IOException {
        OwnEndpoint own = endpoint(values);
        steps.begin("Listen on " + own.listen(), "choose another agentless-hosts.port");
        if (!isAt(own)) {
            try (ServerSocket socket = new ServerSocket()) {
                socket.bind(
                        new InetSocketAddress(own.listen().host(), own.listen().port()));
            }
        }
        steps.pass("let the other gateways reach " + own.advertise());
    }

    private OwnEndpoint endpoint(ConfigValues values) throws IOException {
        return OwnEndpoint.of(config, Math.toIntExact(values.get(AgentlessSection.PORT)));
    }

    private boolean isAt(OwnEndpoint own) {
        return running.filter(hosts -> hosts.address().equals(own.listen())).isPresent();
    }

    @Override
    public CompletionStage<Void> await(String session) {
        return running.map(AgentlessHosts::reachability).orElse(ALWAYS).await(session);
    }

    private void stop() {
        Optional<AgentlessHosts> previous = running;
        running = Optional.empty();
        previous.ifPresent(AgentlessHosts::close);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        stop();
    }
}
