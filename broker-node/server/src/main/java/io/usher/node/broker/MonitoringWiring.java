package io.usher.node.broker;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.core.model.broker.SiteId;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.server.ApiPort;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import io.usher.node.api.server.SiteServices;
import io.usher.node.api.siteconfig.BrokerSections;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.config.Address;
import io.usher.node.http.BackupMetrics;
import io.usher.node.http.BrokerMetrics;
import io.usher.node.http.ConditionMetrics;
import io.usher.node.http.ConnectionMetrics;
import io.usher.node.http.SiteMetricsPort;
import io.usher.node.replication.raft.Replication;
import io.usher.node.siteconfig.section.MonitoringSection;
import io.usher.node.telemetry.BuildVersion;
import io.usher.node.web.ClientCertificates;
import io.usher.node.web.MonitoringPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Connects the monitoring port with the parts of the broker that it reports on. */
final class MonitoringWiring {
    private static final String NOT_READY =
            "this broker cannot assign sessions: it is disabled, or there is no primary";

    private final ServerConfig config;
    private final ApiPort clients;
    private final ApiServer server;
    private final Replication replication;
    private final ServingReplica replica;
    private final ConditionMonitor conditions;

    /**
     * Opens no port yet.
     *
     * @param server takes the calls of clients and agents
     */
    MonitoringWiring(
            BrokerServices.Foundation parts, ApiServer server, ServingReplica replica, ConditionMonitor conditions)
            throws IOException {
        this.config = parts.config();
        this.clients = parts.common().api(config);
        this.server = server;
        this.replication = parts.replication();
        this.replica = replica;
        this.conditions = conditions;
    }

    /** Opens the port of this broker's configuration, or else follows that of the site. */
    AutoCloseable begin(ApiServerSettings api, SiteServices services, BrokerSections sections, BrokerThreads threads)
            throws IOException {
        Optional<ClientCertificates> tls = api.tls().map(files -> known(files, services.authorization()));
        if (config.monitoring().isPresent()) {
            Address listen = config.monitoring().get();
            sections.overridden(new MonitoringSection(), "its configuration sets monitoring.listen to " + listen);
            return open(listen, listen.isLoopback() ? Optional.empty() : tls, services.health());
        }
        // An API without TLS is on loopback, and so is this port then.
        String host = config.api().listen().host();
        SiteMetricsPort port = new SiteMetricsPort(
                replication,
                number -> open(new Address(host, number), tls, services.health()),
                sections,
                threads.notices());
        threads.repeat(SiteMetricsPort.TICK, port::tick);
        return port;
    }

    private MonitoringPort open(Address listen, Optional<ClientCertificates> known, Health health) throws IOException {
        PrometheusRegistry registry = new PrometheusRegistry();
        registry.register(new ConnectionMetrics(clients::connections));
        registry.register(new BackupMetrics(() -> replica.backups().orElseThrow()));
        registry.register(new ConditionMetrics(conditions::latest));
        registry.register(server.metrics());
        replication.registerMetrics(registry);
        registry.register(new BrokerMetrics(
                new BrokerMetrics.Identity(new SiteId(config.siteId()), BuildVersion.text()),
                replication,
                replica::status,
                replica.clocks()));
        return MonitoringPort.open(
                new InetSocketAddress(listen.host(), listen.port()),
                known,
                new MonitoringPort.Sources(
                        registry,
                        () -> CompletableFuture.completedStage(
                                health.commits() ? Optional.empty() : Optional.of(NOT_READY))));
    }

    /** The configuration check has made sure that an API with TLS has CAs for clients. */
    private static ClientCertificates known(ApiServerSettings.Tls tls, Authorization door) {
        return new ClientCertificates(
                tls.certificate(), tls.key(), tls.clientAuthorities().orElseThrow(), door::mayKnow);
    }
}
