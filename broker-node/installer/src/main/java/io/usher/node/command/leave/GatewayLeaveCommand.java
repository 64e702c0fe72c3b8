package io.usher.node.command.leave;

import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.SetupStep;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;

/** Takes this gateway out of its site. */
@Command(
        name = "leave",
        description = {
            "Stop the gateway of this machine for good, remove it from the site, and set its files aside.",
            "Run it as root. Connections through the gateway end; sessions keep running. It also works if the"
                    + " site is gone."
        },
        footer = {"  usher gateway leave --dry-run", "  usher gateway leave --yes"})
public final class GatewayLeaveCommand extends LeaveCommand {
    public GatewayLeaveCommand() {
        super(Service.GATEWAY, "gateway", "ends all connections through this gateway");
    }

    @Override
    List<SetupStep> steps() {
        return List.of(stop(), new RemovedGateway(folders()));
    }

    @Override
    String ifLost() {
        return "'usher gateway remove' removes one that is lost";
    }

    @Override
    protected void finish(PrintWriter out) {
        out.println();
        out.println("This machine is no longer a gateway.");
    }
}
