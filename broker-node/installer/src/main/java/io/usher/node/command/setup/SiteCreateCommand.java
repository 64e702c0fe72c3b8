package io.usher.node.command.setup;

import com.google.common.base.Suppliers;
import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.client.NewJoinToken;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.config.Address;
import io.usher.proto.v1.JoinToken;
import io.usher.proto.v1.JoinToken.Purpose;
import io.usher.proto.v1.Role;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Founds a site on this machine. */
@Command(
        name = "create",
        description = {
            "Create a site with this machine as its first broker.",
            "It sets up the CA, certificates, configuration, service, and a gateway with the portal, then prints"
                    + " the passphrase of the daily backups, once, and the commands that add more brokers, hosts and"
                    + " users. Run it as root. If it fails or is interrupted, it is safe to run again."
        },
        footer = {
            "  usher site create bremen --virtual-ip 10.0.0.100",
            "  usher site create bremen --pool office --address m1.example.net"
        })
public final class SiteCreateCommand extends SetupCommand {
    private static final int API_PORT = 7400;

    @Parameters(paramLabel = "SITE", converter = ConnectionOptions.SiteConverter.class, description = "Id of the site.")
    private String site = "";

    @Option(
            names = "--pool",
            paramLabel = "POOL",
            converter = NameConverter.PoolId.class,
            defaultValue = "office",
            description = "The first pool, which hosts join with the printed token. Default: ${DEFAULT-VALUE}.")
    private String pool = "";

    @Option(
            names = "--administrator",
            paramLabel = "NAME",
            description = "Name of the first administrator. Default: the user who ran sudo, or admin.")
    private Optional<String> administrator = Optional.empty();

    @Option(
            names = "--virtual-ip",
            paramLabel = "ADDRESS",
            converter = VirtualIpStep.Converter.class,
            description = "An unused IPv4 address in this subnet, at which users reach the site. keepalived moves it"
                    + " to another machine when its holder fails.")
    private Optional<String> virtualIp = Optional.empty();

    @Mixin
    private NameOptions names;

    @Mixin
    private TrustedPortalSetup portal;

    private final Supplier<BackupPassphrase> passphrase =
            Suppliers.memoize(() -> new BackupPassphrase(new LocalBroker(folders())));

    @Override
    protected SetupPlan plan() {
        MachineFolders folders = folders();
        String id = names.id(folders);
        Address api = new Address(names.address(OwnAddress::towardsOutside), API_PORT);
        LocalBroker broker = new LocalBroker(folders);
        String text = new ServiceText(folders).broker(site, id, api, Optional.empty());
        List<SetupStep> steps = new ArrayList<>(List.of(
                new WrittenConfiguration(folders.configuration(Service.BROKER), name(), text),
                new FirstCertificates(
                        folders,
                        site,
                        id,
                        names(api, id),
                        surroundings().clock().instant()),
                new PreparedStorage(folders, site, id),
                new StartService(
                        new MachineService(Service.BROKER, folders, programs()),
                        "it is ready",
                        broker::missingForNewSite),
                new GrantedRole(broker, Role.ROLE_AGENT, "ou:agents"),
                new GrantedRole(broker, Role.ROLE_GATEWAY, "ou:gateways"),
                new GrantedRole(broker, Role.ROLE_PORTAL, "ou:portals"),
                new GrantedRole(broker, Role.ROLE_ADMIN, "cn:" + administrator())));
        steps.add(new CreatedPool(broker, pool));
        steps.addAll(portal.besideBroker(this, id, List.of(api)));
        virtualIp.map(this::virtualIpStep).ifPresent(steps::add);
        // Last, so that no step can fail between setting it and printing it.
        steps.add(passphrase.get());
        return new SetupPlan(steps);
    }

    private SetupStep virtualIpStep(String address) {
        if (!portal.listensEverywhere()) {
            throw new ParameterException(
                    spec().commandLine(), "--virtual-ip needs a portal on 0.0.0.0, and its port must be free");
        }
        return new VirtualIpStep(address, folders(), programs());
    }

    /** What a broker is called by others and by itself. */
    static List<String> names(Address api, String id) {
        return Stream.of(api.host(), id, "localhost", "127.0.0.1").distinct().toList();
    }

    @Override
    protected void finish(PrintWriter out) {
        out.println();
        passphrase.get().report(out);
        out.println();
        out.println("Site " + site + " created. Install the package on the machines below and run these commands.");
        out.println("The broker token expires in an hour, the others in a day; 'usher token create' creates new ones.");
        out.println();
        out.println("On two more machines, so that the site survives the failure of any one broker:");
        out.println("  usher broker join " + token(forBrokers()) + portal.sharedOptions());
        out.println("On each machine with desktops or applications:");
        out.println("  " + NewJoinToken.HOST_INSTALL_COMMAND);
        out.println(
                "  usher host join " + token(of(Purpose.PURPOSE_HOST).setPool("pools/" + pool)) + " --pool " + pool);
        out.println("On your own machine, to administer the site as " + administrator() + ":");
        out.println("  usher login "
                + token(of(Purpose.PURPOSE_USER).setUser(administrator()).setMaxUses(1)));
        Optional<String> url = portal.report(out, folders(), new LocalBroker(folders()).sharedAddress());
        if (url.isPresent()) {
            out.println("After 'usher login', this command prints a link that signs you in to the console there:");
            out.println("  usher console --url " + url.get());
        }
    }

    private String token(JoinToken.Builder token) {
        try (BrokerClient broker = new LocalBroker(folders()).connect()) {
            return NewJoinToken.create(broker, token.build()).text();
        }
    }

    /** A machine that joins as a broker gets the keys of the site's CA. */
    private JoinToken.Builder forBrokers() {
        Instant end = surroundings().clock().instant().plus(Duration.ofHours(1));
        return of(Purpose.PURPOSE_BROKER).setMaxUses(2).setExpireTime(Timestamps.fromMillis(end.toEpochMilli()));
    }

    private static JoinToken.Builder of(Purpose purpose) {
        return JoinToken.newBuilder().setPurpose(purpose);
    }

    /** The person behind 'sudo', if there is one. */
    private String administrator() {
        return administrator.orElseGet(() -> surroundings().environment().getOrDefault("SUDO_USER", "admin"));
    }
}
