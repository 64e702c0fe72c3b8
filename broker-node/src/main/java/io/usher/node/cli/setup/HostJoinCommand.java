package io.usher.node.cli.setup;

import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.setup.JoinSite.Written;
import io.usher.node.cli.setup.MachineFolders.Service;
import io.usher.node.config.Address;
import io.usher.node.enrollment.EnrollmentClient.Joined;
import io.usher.node.enrollment.EnrollmentClient.Newcomer;
import io.usher.node.enrollment.JoinTokenText;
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
            "Make this machine a host, whose xrdp serves the users of a site. Returns when the site sends them.",
            "Run it as root. xrdp moves behind the agent, which lets in users with a ticket alone. 'usher host leave'"
                    + " takes everything back. After a mistake or an interruption, run it again."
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

    @Override
    SetupPlan plan() {
        MachineFolders folders = folders();
        JoinTokenText token = token(Purpose.PURPOSE_HOST);
        String id = id();
        Address endpoint = new Address(address(token), ServiceText.RDP_PORT);
        Function<Joined, String> text = joined ->
                new ServiceText(folders).agent(id, pool.or(joined::pool).orElse("POOL"), endpoint, joined.brokers());
        Written written = new Written(
                name(),
                text,
                PresentConfiguration.ofAgent(folders)
                        .map(config -> new Joined(
                                token.site(),
                                config.brokers(),
                                Optional.of(config.host().pool()))));
        List<SetupStep> steps = new ArrayList<>();
        steps.add(new JoinSite(folders, Service.AGENT, token, new Newcomer(id, List.of(), pool), written));
        // Before xrdp restarts: a session manager that has only just started would end on the signal to reload.
        steps.addAll(SesmanFiles.of(folders, programs()).install());
        steps.add(new XrdpFiles(folders, programs()).moveAway());
        steps.add(XrdpPamFile.of(folders).addRule());
        steps.add(new StartService(
                new MachineService(Service.AGENT, folders, programs()),
                "the site knows this host",
                new OwnHostEntry(folders)::missing));
        return new SetupPlan(steps);
    }

    @Override
    void finish(PrintWriter out) {
        String joined = PresentConfiguration.ofAgent(folders())
                .map(config -> config.host().pool())
                .orElse("POOL");
        out.println();
        out.println("The host is ready. To publish a desktop or an application:");
        out.println("  usher resource create desktop --pool " + joined);
        out.println(HostSetupCommand.publishApplication(joined));
        new HelperPackages(programs()).report(out);
    }
}
