package io.usher.node.broker;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.core.model.broker.SiteId;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.ClockCheck;
import io.usher.node.api.server.ApiPort;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.config.Address;
import io.usher.node.http.BackupMetrics;
import io.usher.node.http.BrokerMetrics;
import io.usher.node.http.ConnectionMetrics;
import io.usher.node.telemetry.BuildVersion;
import io.usher.node.web.ClientCertificates;
import io.usher.node.web.MonitoringPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/** Connects the monitoring port with the parts of the broker that it reports on. */
final class MonitoringWiring {

    private final ServerConfig config;
    private final ApiPort clients;
    private final ApiServer server;
    private final OwnReplica replica;
    private final ClockCheck clocks;

    /**
     * Opens no port yet.
     *
     * @param clients where clients and agents connect
     * @param server takes their calls
     */
    MonitoringWiring(ServerConfig config, ApiPort clients, ApiServer server, OwnReplica replica, ClockCheck clocks) {
        this.clocks = clocks;
        this.config = config;
        this.clients = clients;
        this.server = server;
        this.replica = replica;
    }

    /** Opens the monitoring port at the configured address. */
    MonitoringPort open(Address listen, ApiServerSettings api, Authorization door, Health health) throws IOException {
        PrometheusRegistry registry = new PrometheusRegistry();
        registry.register(new ConnectionMetrics(clients::connections));
        registry.register(new BackupMetrics(replica.backupState()));
        registry.register(server.metrics());
        replica.replication().registerMetrics(registry);
        registry.register(new BrokerMetrics(
                new BrokerMetrics.Identity(new SiteId(config.siteId()), BuildVersion.text()),
                replica.replication(),
                new ClockedReplica(replica, clocks)::status,
                clocks));
        Optional<ClientCertificates> known =
                listen.isLoopback() ? Optional.empty() : api.tls().map(tls -> known(tls, door));
        return MonitoringPort.open(
                new InetSocketAddress(listen.host(), listen.port()),
                known,
                new MonitoringPort.Sources(registry, health::commits));
    }

    /** The configuration check has made sure that an address beyond loopback has both. */
    private static ClientCertificates known(ApiServerSettings.Tls tls, Authorization door) {
        return new ClientCertificates(
                tls.certificate(), tls.key(), tls.clientAuthorities().orElseThrow(), door::mayKnow);
    }
}
