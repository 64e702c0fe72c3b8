package io.usher.node.command.setup;

import io.usher.node.agent.config.AgentConfig;
import io.usher.node.agent.config.AgentConfiguration;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.broker.config.ServerConfiguration;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.config.option.Configuration;
import io.usher.node.config.option.ConfigurationException;
import io.usher.node.config.option.Sources;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.GatewayConfiguration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The configurations that are on this machine; empty where there is none or it is invalid. */
public final class PresentConfiguration {
    private PresentConfiguration() {}

    public static Optional<ServerConfig> ofBroker(MachineFolders folders) {
        return read(new ServerConfiguration(), folders.configuration(Service.BROKER));
    }

    public static Optional<AgentConfig> ofAgent(MachineFolders folders) {
        return read(new AgentConfiguration(), folders.configuration(Service.AGENT));
    }

    public static Optional<GatewayConfig> ofGateway(MachineFolders folders) {
        return read(new GatewayConfiguration(), folders.configuration(Service.GATEWAY));
    }

    private static <C> Optional<C> read(Configuration<C> kind, Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(kind.load(new Sources(Optional.of(file), Map.of(), Map.of()))
                    .config());
        } catch (ConfigurationException e) {
            // As after an interruption, when its certificates are missing: it is written anew.
            return Optional.empty();
        }
    }
}
