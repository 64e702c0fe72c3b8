package io.usher.node.command.local;

import io.usher.node.cli.Subcommands;
import io.usher.node.cli.site.GatewayListCommand;
import io.usher.node.cli.site.GatewayRemoveCommand;
import io.usher.node.command.leave.GatewayLeaveCommand;
import io.usher.node.command.setup.GatewayJoinCommand;
import io.usher.node.command.setup.InstallCertificateCommand;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.GatewayConfiguration;
import io.usher.node.telemetry.LogThreshold;
import java.util.List;
import picocli.CommandLine.Command;

/** Runs a gateway for ordinary RDP clients. */
@Command(
        name = "gateway",
        description = {
            "Run a gateway until SIGTERM stops it. It serves the portal for browsers, and ordinary RDP clients.",
            "Flags override the environment, which overrides the file."
        },
        footer = {
            "  usher config sample gateway > gateway.yaml",
            "  usher gateway --config gateway.yaml",
            "  usher gateway --ports 0.0.0.0:3389=office,0.0.0.0:3390=lab"
        })
@Subcommands({
    GatewayJoinCommand.class,
    InstallCertificateCommand.class,
    GatewayLeaveCommand.class,
    GatewayListCommand.class,
    GatewayRemoveCommand.class
})
public final class GatewayCommand extends RunCommand<GatewayConfig> {
    public GatewayCommand() {
        super(new GatewayConfiguration());
    }

    @Override
    public LogThreshold level(GatewayConfig config) {
        return config.logLevel();
    }

    @Override
    public void start(ProcessStarters starters, List<GatewayConfig> configs) throws Exception {
        starters.gateway().run(single(configs));
    }
}
