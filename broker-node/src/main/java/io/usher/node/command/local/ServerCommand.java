package io.usher.node.command.local;

import io.usher.node.broker.config.ServerConfig;
import io.usher.node.broker.config.ServerConfiguration;
import io.usher.node.telemetry.LogThreshold;
import java.util.List;
import picocli.CommandLine.Command;

/** Runs a broker. */
@Command(
        name = "server",
        description = {
            "Run a broker until SIGTERM stops it.",
            "Flags override the environment, which overrides the file.",
            "With several files, one process runs a broker for each: one per site, each with its own storage and"
                    + " Raft address. The brokers can share api.listen; clients then select a site with --site."
        },
        footer = {
            "  usher config sample > usher.yaml",
            "  usher server --config usher.yaml --storage-first-start",
            "  usher server --config head-office.yaml --config branch.yaml",
            "  usher server --broker-id b1 --storage-directory /var/lib/usher"
        })
public final class ServerCommand extends RunCommand<ServerConfig> {
    public ServerCommand() {
        super(new ServerConfiguration());
    }

    @Override
    public LogThreshold level(ServerConfig config) {
        return config.logLevel();
    }

    @Override
    public void start(ProcessStarters starters, List<ServerConfig> configs) throws Exception {
        starters.server().run(configs);
    }
}
