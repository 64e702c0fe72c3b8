package io.usher.node.cli.setup;

import io.usher.node.cli.setup.JoinSite.Written;
import io.usher.node.cli.setup.MachineFolders.Service;
import io.usher.node.config.Address;
import io.usher.node.enrollment.EnrollmentClient.Joined;
import io.usher.node.enrollment.EnrollmentClient.Newcomer;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.pki.AuthorityFiles;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.JoinToken.Purpose;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Makes this machine a broker of a site. */
@Command(
        name = "join",
        description = {
            "Make this machine a broker of a site: certificates, configuration, service, and a gateway with the portal"
                    + " for browsers. Returns when it has a vote.",
            "Run it as root. After a mistake or an interruption, run it again."
        },
        footer = {"  usher broker join usher_AQEG…", "  usher broker join usher_AQEG… --address m2.example.net"})
public final class BrokerJoinCommand extends JoinCommand {
    private static final int API_PORT = 7400;

    @Mixin
    private PortalSetup portal;

    @Override
    SetupPlan plan() {
        MachineFolders folders = folders();
        JoinTokenText token = token(Purpose.PURPOSE_BROKER);
        String id = id();
        Address api = new Address(address(token), API_PORT);
        Written written = new Written(
                name(),
                joined -> new ServiceText(folders)
                        .broker(
                                joined.site(),
                                id,
                                api,
                                Optional.of(joined.brokers().get(0))),
                PresentConfiguration.ofBroker(folders)
                        .flatMap(config -> config.group()
                                .join()
                                .map(site -> new Joined(config.siteId(), List.of(site), Optional.empty()))));
        List<SetupStep> steps = new ArrayList<>(List.of(
                new JoinSite(
                        folders,
                        Service.BROKER,
                        token,
                        new Newcomer(id, SiteCreateCommand.names(api, id), Optional.empty()),
                        written),
                new StartService(
                        new MachineService(Service.BROKER, folders, programs()),
                        "the broker has a vote",
                        () -> new LocalBroker(folders).missing().or(this::missingKeys))));
        if (!hasAnotherGateway()) {
            List<Address> brokers = Stream.concat(Stream.of(api), token.brokers().stream())
                    .distinct()
                    .toList();
            steps.addAll(portal.besideBroker(this, id, brokers));
        }
        return new SetupPlan(steps);
    }

    /** The gateway's certificate needs the authority's keys, which a new broker fetches from another one. */
    private Optional<String> missingKeys() {
        return AuthorityFiles.areThere(new TlsDirectory(folders().certificates(Service.BROKER)))
                ? Optional.empty()
                : Optional.of("the broker does not have the keys of the site's authority yet");
    }

    private boolean hasAnotherGateway() {
        return new WrittenConfiguration(folders().configuration(Service.GATEWAY), name(), "").isOfSomebodyElse();
    }

    @Override
    void finish(PrintWriter out) {
        out.println();
        out.println("This machine is a broker of the site. 'usher cluster status' shows all of them.");
        if (hasAnotherGateway()) {
            out.println("Its gateway stays as it is.");
        }
        portal.report(out, folders());
    }
}
