package io.usher.node.command.leave;

import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.SetupStep;
import io.usher.node.pki.Holder;
import io.usher.node.pki.TlsDirectory;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;

/** Takes this gateway out of its site. */
@Command(
        name = "leave",
        description = {
            "Stop the gateway of this machine for good, and set its configuration and certificates aside.",
            "Run it as root. Connections through the gateway end; sessions keep running. It does not need the site."
        },
        footer = {"  usher gateway leave --dry-run", "  usher gateway leave --yes"})
public final class GatewayLeaveCommand extends LeaveCommand {
    private String name = "NAME";

    public GatewayLeaveCommand() {
        super(Service.GATEWAY, "gateway", "ends all connections through this gateway");
    }

    @Override
    List<SetupStep> steps() {
        name = Holder.nameIn(new TlsDirectory(folders().certificates(Service.GATEWAY)).clientCertificate())
                .orElse(name);
        return List.of(stop());
    }

    @Override
    String ifLost() {
        return "'usher certificate revoke gateway' locks out one that is lost";
    }

    @Override
    protected void finish(PrintWriter out) {
        out.println();
        out.println("This machine is no longer a gateway. Its key stays valid until an administrator runs:");
        out.println("  usher certificate revoke gateway " + name);
        out.println("The site reports it as down until an administrator runs:");
        out.println("  usher gateway remove " + name);
    }
}
