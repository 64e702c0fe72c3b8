package io.usher.node.command.local;

import io.usher.node.agent.config.AgentConfig;
import io.usher.node.agent.config.AgentConfiguration;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.config.ClientTls;
import io.usher.node.enrollment.KeyOwner;
import io.usher.node.telemetry.LogThreshold;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;

/** Runs the agent of a host. */
@Command(
        name = "agent",
        description = {
            "Run the agent of a host until SIGTERM stops it.",
            "Flags override the environment, which overrides the file."
        },
        footer = {
            "  usher config sample agent > agent.yaml",
            "  usher agent --config agent.yaml",
            "  usher agent --host-id h1 --host-pool office --host-endpoint h1.example:3389"
        })
public final class AgentCommand extends RunCommand<AgentConfig> {
    public AgentCommand() {
        super(new AgentConfiguration());
    }

    @Override
    public LogThreshold level(AgentConfig config) {
        return config.logLevel();
    }

    @Override
    public void start(ProcessStarters starters, List<AgentConfig> configs) throws Exception {
        AgentConfig config = single(configs);
        Optional<Path> keys = config.tls()
                .filter(ClientTls::isRenewed)
                .map(tls -> tls.authorities().toAbsolutePath().getParent());
        if (keys.isPresent()) {
            requireOwn(new KeyOwner(Path.of("/"), keys.get()));
        }
        starters.agent().run(config);
    }

    /** Ends with the code of a wrong configuration, after which systemd does not start the agent again. */
    private void requireOwn(KeyOwner owner) throws IOException {
        if (owner.isAnotherMachine()) {
            throw new CommandFailedException(ExitCode.USAGE, failure(), owner.problem(), owner.advice());
        }
        try {
            owner.claim();
        } catch (IOException e) {
            LoggerFactory.getLogger(AgentCommand.class)
                    .warn("cannot note which machine owns the key: {}", e.toString());
        }
    }
}
