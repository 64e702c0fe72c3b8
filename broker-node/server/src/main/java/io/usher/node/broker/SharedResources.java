package io.usher.node.broker;

import io.usher.core.model.broker.SiteId;
import io.usher.node.api.server.ApiPort;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.HttpListener;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.config.Address;
import io.usher.node.http.CallPort;
import io.usher.node.web.StaticFiles;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * What the brokers of one process share: the addresses at which several of them serve clients, and the log levels.
 *
 * @param ports by the address that they listen on
 * @param logging how much this process logs
 */
record SharedResources(Map<Address, ApiPort> ports, TemporaryLogLevels logging) {

    SharedResources {
        ports = Map.copyOf(ports);
    }

    /**
     * The shared resources of these brokers. The configuration check has made sure that brokers with the same API
     * address agree on its settings.
     */
    static SharedResources of(List<ServerConfig> configs) {
        Map<Address, ApiPort> ports = new HashMap<>();
        configs.stream()
                .collect(Collectors.groupingBy(config -> config.api().listen()))
                .forEach((address, together) -> ports.put(address, port(together)));
        TemporaryLogLevels logging =
                new TemporaryLogLevels(configs.get(0).logLevel(), configs.size(), System::currentTimeMillis);
        return new SharedResources(ports, logging);
    }

    private static ApiPort port(List<ServerConfig> together) {
        ServerConfig first = together.get(0);
        ApiServerSettings settings = ServerSettings.of(first).server();
        return new ApiPort(
                settings,
                together.stream().map(config -> new SiteId(config.siteId())).toList(),
                first.api().http().map(listen -> overHttp(listen, settings)).orElse(HttpListener.Plan.NONE));
    }

    private static HttpListener.Plan overHttp(Address listen, ApiServerSettings settings) {
        CallPort.Settings http =
                new CallPort.Settings(new InetSocketAddress(listen.host(), listen.port()), settings.tls());
        return calls -> new CallPort(http, calls, StaticFiles.console());
    }

    /** Where a broker serves clients. */
    ApiPort api(ServerConfig config) {
        return Objects.requireNonNull(ports.get(config.api().listen()), "a port for every broker");
    }
}
