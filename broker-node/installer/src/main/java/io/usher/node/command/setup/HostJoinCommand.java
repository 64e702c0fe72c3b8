package io.usher.node.command.setup;

import io.usher.node.cli.option.NameConverter;
import io.usher.node.command.setup.JoinSite.Rejoin;
import io.usher.node.command.setup.JoinSite.Written;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.config.Address;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.EnrollmentClient.Joined;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.enrollment.MachineEnrollment;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.JoinToken.Purpose;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Makes this machine a host of a site. */
@Command(
        name = "join",
        description = {
            "Join this machine to a site as a session host.",
            "Run it as root. It puts xrdp or GNOME behind the agent, which admits only users with a ticket, and"
                    + " returns when the host is up. 'usher host leave' undoes it. If it fails or is interrupted, it is"
                    + " safe to run again."
        },
        footer = {"  usher host join usher_AQIG… --pool office", "  usher host join usher_AQIG… --pool office --dry-run"
        })
public final class HostJoinCommand extends JoinCommand {
    @Option(
            names = "--pool",
            paramLabel = "POOL",
            converter = NameConverter.PoolId.class,
            description = "Pool of the host, created if it does not exist. Required unless the token names it.")
    private Optional<String> pool = Optional.empty();

    @Option(
            names = "--desktop",
            paramLabel = "KIND",
            description = "What runs the desktops, on a machine that has both: xrdp or gnome.")
    private Optional<DesktopKind.Name> desktop = Optional.empty();

    @Override
    protected SetupPlan plan() {
        JoinTokenText token = token(Purpose.PURPOSE_HOST);
        new ClonedHost(folders()).refuse();
        return rejoin(token).orElseGet(() -> join(token));
    }

    private Optional<SetupPlan> rejoin(JoinTokenText token) {
        MachineEnrollment enrollment =
                new MachineEnrollment(token, new TlsDirectory(folders().certificates(Service.AGENT)));
        return PresentConfiguration.ofAgent(folders())
                .filter(config -> pool.stream().allMatch(config.host().pool()::equals))
                .flatMap(config -> formerName(enrollment))
                .map(name -> new Rejoin(folders(), Service.AGENT, enrollment, new JoinRequest(name, List.of(), pool)))
                .map(step -> new SetupPlan(List.of(step, start())));
    }

    private SetupPlan join(JoinTokenText token) {
        MachineFolders folders = folders();
        String id = id();
        Address endpoint = new Address(address(token), ServiceText.RDP_PORT);
        DesktopKind kind = DesktopKind.of(desktop, folders, programs());
        Function<Joined, String> text = joined -> new ServiceText(folders)
                .agent(id, pool.or(joined::pool).orElse("POOL"), endpoint, joined.brokers(), kind);
        Written written = new Written(
                name(),
                text,
                PresentConfiguration.ofAgent(folders)
                        .map(config -> new Joined(
                                token.site(),
                                config.brokers(),
                                Optional.of(config.host().pool()))));
        List<SetupStep> steps = new ArrayList<>();
        steps.add(new JoinSite(folders, Service.AGENT, token, new JoinRequest(id, List.of(), pool), written));
        steps.addAll(kind.join());
        steps.add(start());
        return new SetupPlan(steps);
    }

    private SetupStep start() {
        return new StartService(
                new MachineService(Service.AGENT, folders(), programs()),
                "the host is registered",
                new OwnHostEntry(folders())::missing);
    }

    @Override
    protected void finish(PrintWriter out) {
        String joined = PresentConfiguration.ofAgent(folders())
                .map(config -> config.host().pool())
                .orElse("POOL");
        out.println();
        DesktopKind.of(desktop, folders(), programs()).advise(joined, out);
    }
}
