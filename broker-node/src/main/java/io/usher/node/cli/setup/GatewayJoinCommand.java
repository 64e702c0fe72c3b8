package io.usher.node.cli.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.setup.JoinSite.Written;
import io.usher.node.cli.setup.MachineFolders.Service;
import io.usher.node.cli.setup.PortalSetup.Portal;
import io.usher.node.enrollment.EnrollmentClient.Joined;
import io.usher.node.enrollment.EnrollmentClient.Newcomer;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.proto.v1.JoinToken.Purpose;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes this machine a gateway of a site. */
@Command(
        name = "join",
        description = {
            "Make this machine a gateway: the portal for browsers at port 443, a desktop for RDP clients at 3389.",
            "Run it as root. After a mistake or an interruption, run it again."
        },
        footer = {"  usher gateway join usher_AQMG…", "  usher gateway join usher_AQMG… --name desktops.example.net"})
public final class GatewayJoinCommand extends JoinCommand {
    @Option(
            names = "--resource",
            paramLabel = "RESOURCE",
            converter = NameConverter.ResourceId.class,
            defaultValue = "desktop",
            description = "The published desktop that RDP clients get. Default: ${DEFAULT-VALUE}.")
    private String resource = "";

    @Mixin
    private PortalSetup portal;

    @Override
    SetupPlan plan() {
        MachineFolders folders = folders();
        JoinTokenText token = token(Purpose.PURPOSE_GATEWAY);
        String id = id();
        Optional<Portal> wanted = portal.plan(this, id, () -> address(token));
        Written written = new Written(
                name(),
                joined -> new ServiceText(folders).gateway(id, resource, true, wanted, joined.brokers()),
                PresentConfiguration.ofGateway(folders)
                        .map(config -> new Joined(token.site(), config.brokers(), Optional.empty())));
        return new SetupPlan(List.of(
                new JoinSite(folders, Service.GATEWAY, token, new Newcomer(id, List.of(), Optional.empty()), written),
                new StartService(
                        new MachineService(Service.GATEWAY, folders, programs()),
                        "clients can connect",
                        () -> wanted.flatMap(Portal::missing).or(GatewayJoinCommand::missing))));
    }

    @Override
    void checkBeforehand() {
        if (!new MachineService(Service.GATEWAY, folders(), programs()).isRunning()
                && missing().isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "this machine cannot be a gateway now",
                    "something listens at port " + ServiceText.RDP_PORT + " already",
                    "stop it, or choose another machine; hosts with xrdp need no gateway of their own");
        }
    }

    /** Tries to take the port instead of connecting to it: the gateway would log the connection. */
    private static Optional<String> missing() {
        try (ServerSocket free = new ServerSocket(ServiceText.RDP_PORT)) {
            return Optional.of("nothing listens at port " + free.getLocalPort());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    void finish(PrintWriter out) {
        out.println();
        out.println("RDP clients that connect to this machine with a user name get " + resource + ".");
        portal.report(out, folders());
    }
}
