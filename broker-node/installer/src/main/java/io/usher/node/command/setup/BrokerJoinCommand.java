package io.usher.node.command.setup;

import io.usher.node.command.setup.JoinSite.Written;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.config.Address;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.EnrollmentClient.Joined;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.pki.AuthorityFiles;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.JoinToken.Purpose;
import java.io.PrintWriter;
import java.nio.file.Files;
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
            "Join this machine to a site as a broker.",
            "It sets up certificates, configuration, the service, and a gateway with the portal, and returns when the"
                    + " broker is a voting member.",
            "Run it as root. If it fails or is interrupted, it is safe to run again."
        },
        footer = {"  usher broker join usher_AQEG…", "  usher broker join usher_AQEG… --address m2.example.net"})
public final class BrokerJoinCommand extends JoinCommand {
    private static final int API_PORT = 7400;

    @Mixin
    private TrustedPortalSetup portal;

    @Override
    protected SetupPlan plan() {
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
                                Optional.of(isDryRun() ? joined.brokers().get(0) : firstListening(joined.brokers()))),
                joinedBefore(folders, token.brokers()));
        List<SetupStep> steps = new ArrayList<>(List.of(
                new JoinSite(
                        folders,
                        Service.BROKER,
                        token,
                        new JoinRequest(id, SiteCreateCommand.names(api, id), Optional.empty()),
                        written),
                new StartService(
                        new MachineService(Service.BROKER, folders, programs()),
                        "the broker is a voting member",
                        () -> new LocalBroker(folders).missing().or(this::missingKeys))));
        if (!hasAnotherGateway()) {
            List<Address> brokers = Stream.concat(Stream.of(api), token.brokers().stream())
                    .distinct()
                    .toList();
            steps.addAll(portal.besideBroker(this, id, brokers));
        }
        return new SetupPlan(steps);
    }

    /** A broker that is down is still a member, and the new one could not start with its address. */
    static Address firstListening(List<Address> brokers) {
        return brokers.stream()
                .filter(broker ->
                        brokers.size() == 1 || StartService.notListening(broker).isEmpty())
                .findFirst()
                .orElse(brokers.get(0));
    }

    /**
     * What an earlier run was told, unless the broker has yet to join and the site no longer has that address, as after
     * a recovery.
     *
     * @param present the brokers of the site
     */
    static Optional<Joined> joinedBefore(MachineFolders folders, List<Address> present) {
        boolean hasJoined = Files.exists(folders.storage().resolve("identity"));
        return PresentConfiguration.ofBroker(folders)
                .flatMap(config -> config.group()
                        .join()
                        .filter(site -> hasJoined || present.contains(site))
                        .map(site -> new Joined(config.siteId(), List.of(site), Optional.empty())));
    }

    /** The gateway's certificate needs the CA's keys, which a new broker fetches from another one. */
    private Optional<String> missingKeys() {
        return AuthorityFiles.areThere(new TlsDirectory(folders().certificates(Service.BROKER)))
                ? Optional.empty()
                : Optional.of("the broker does not have the keys of the site's CA yet");
    }

    private boolean hasAnotherGateway() {
        return new WrittenConfiguration(folders().configuration(Service.GATEWAY), name(), "").isWrittenByOthers();
    }

    @Override
    protected void finish(PrintWriter out) {
        out.println();
        out.println("This machine joined the site as a broker. 'usher cluster status' shows all brokers.");
        if (hasAnotherGateway()) {
            out.println("Its existing gateway was not changed.");
        }
        portal.report(out, folders(), new LocalBroker(folders()).sharedAddress());
    }
}
