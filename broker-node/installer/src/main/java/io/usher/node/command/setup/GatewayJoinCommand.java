package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.command.setup.JoinSite.Rejoin;
import io.usher.node.command.setup.JoinSite.Written;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.PortalSetup.Portal;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.EnrollmentClient.Joined;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.enrollment.MachineEnrollment;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.gateway.config.PublishedPort;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.JoinToken.Purpose;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Makes this machine a gateway of a site. */
@Command(
        name = "join",
        description = {
            "Join this machine to a site as a gateway, with the portal on port 443.",
            "Run it as root. If it fails or is interrupted, it is safe to run again."
        },
        footer = {"  usher gateway join usher_AQMG…", "  usher gateway join usher_AQMG… --name desktops.example.net"})
public final class GatewayJoinCommand extends JoinCommand {
    @Option(
            names = "--resource",
            paramLabel = "RESOURCE",
            converter = NameConverter.ResourceId.class,
            description = "Open port 3389, and give this published desktop to RDP clients that connect by user name."
                    + " They bypass the portal's sign-in, so keep the port off the internet. Default: the port stays"
                    + " as it is, which on a new gateway is closed; with --no-portal, desktop.")
    private Optional<String> resource = Optional.empty();

    @Spec
    private CommandSpec spec;

    @Mixin
    private TrustedPortalSetup portal;

    private boolean isRejoin;

    @Override
    protected SetupPlan plan() {
        JoinTokenText token = token(Purpose.PURPOSE_GATEWAY);
        Optional<SetupPlan> again = PresentConfiguration.ofGateway(folders()).flatMap(config -> rejoin(token, config));
        isRejoin = again.isPresent();
        return again.orElseGet(() -> join(token));
    }

    private Optional<SetupPlan> rejoin(JoinTokenText token, GatewayConfig config) {
        MachineEnrollment enrollment =
                new MachineEnrollment(token, new TlsDirectory(folders().certificates(Service.GATEWAY)));
        SetupStep start = new StartService(
                new MachineService(Service.GATEWAY, folders(), programs()),
                "clients can connect",
                () -> config.portal()
                        .map(PortalConfig::listen)
                        .or(() -> config.ports().stream()
                                .map(PublishedPort::listen)
                                .findFirst())
                        .flatMap(listen -> new Portal(listen, List.of()).missing()));
        return formerName(enrollment)
                .map(name -> new JoinRequest(
                        name, List.of(), Optional.empty(), config.portal().isEmpty()))
                .map(request ->
                        new SetupPlan(List.of(new Rejoin(folders(), Service.GATEWAY, enrollment, request), start)));
    }

    private SetupPlan join(JoinTokenText token) {
        MachineFolders folders = folders();
        String id = id();
        Optional<Portal> wanted = portal.plan(this, id, () -> address(token));
        // Not if only its port is taken: the next run would set up a portal with the same certificate.
        boolean noPortal = spec.commandLine().getParseResult().hasMatchedOption("--no-portal");
        resource = resource.or(new ServiceText(folders)::presentRdpResource)
                .or(() -> noPortal ? Optional.of("desktop") : Optional.empty());
        if (wanted.isEmpty() && resource.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "cannot set up a gateway on this machine",
                    portal.obstacle().orElseThrow(),
                    "free the port, or choose another with --portal-listen");
        }
        Written written = new Written(
                name(),
                joined -> portal.withAcme(new ServiceText(folders).gateway(id, resource, wanted, joined.brokers())),
                PresentConfiguration.ofGateway(folders)
                        .map(config -> new Joined(token.site(), config.brokers(), Optional.empty())));
        List<SetupStep> steps = List.of(
                new JoinSite(
                        folders,
                        Service.GATEWAY,
                        token,
                        new JoinRequest(id, List.of(), Optional.empty(), noPortal),
                        written),
                new StartService(
                        new MachineService(Service.GATEWAY, folders, programs()),
                        "clients can connect",
                        () -> wanted.flatMap(Portal::missing).or(() -> resource.flatMap(_ -> missing()))));
        return new SetupPlan(portal.withCertificate(steps, folders));
    }

    @Override
    protected void checkBeforehand() {
        if (!isRejoin
                && resource.isPresent()
                && !new MachineService(Service.GATEWAY, folders(), programs()).isRunning()
                && missing().isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "cannot set up a gateway on this machine",
                    "another program listens on port " + ServiceText.RDP_PORT + " already",
                    "stop it, or choose another machine; hosts with xrdp need no gateway of their own");
        }
    }

    /** Tries to take the port instead of connecting to it: the gateway would log the connection. */
    private static Optional<String> missing() {
        try (ServerSocket free = new ServerSocket(ServiceText.RDP_PORT)) {
            return Optional.of("nothing is listening on port " + free.getLocalPort());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    protected void finish(PrintWriter out) {
        if (isRejoin) {
            out.println();
            out.println("The gateway is back in its site.");
            return;
        }
        resource.ifPresent(id -> {
            out.println();
            out.println("RDP clients that connect to port " + ServiceText.RDP_PORT + " with a user name get " + id
                    + ". Keep that port off the internet.");
        });
        portal.report(out, folders(), Optional.empty());
    }
}
