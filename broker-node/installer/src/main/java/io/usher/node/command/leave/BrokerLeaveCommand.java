package io.usher.node.command.leave;

import io.usher.node.broker.config.ServerConfig;
import io.usher.node.command.setup.LocalBroker;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.MachineService;
import io.usher.node.command.setup.PresentConfiguration;
import io.usher.node.command.setup.SetupStep;
import io.usher.node.pki.Holder;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Takes this broker out of its site. */
@Command(
        name = "leave",
        description = {
            "Remove the broker of this machine from its site, and set its configuration, data and keys aside.",
            "Run it as root. Refused if the remaining brokers would have no running majority. The site revokes the"
                    + " certificate of the gateway on this machine."
        },
        footer = {"  usher broker leave --dry-run", "  usher broker leave --yes", "  usher broker leave --force --yes"})
public final class BrokerLeaveCommand extends LeaveCommand {
    @Option(
            names = "--force",
            description = "Do not ask the site: for a broker that was already removed, or whose site is gone or is"
                    + " being given up.")
    private boolean force;

    private Optional<String> id = Optional.empty();

    public BrokerLeaveCommand() {
        super(Service.BROKER, "broker", "takes this broker out of service for good");
    }

    @Override
    List<SetupStep> steps() {
        Optional<ServerConfig> config = PresentConfiguration.ofBroker(folders());
        id = config.map(ServerConfig::brokerId);
        List<SetupStep> steps = new ArrayList<>();
        if (!force) {
            steps.add(new RemovedBroker(
                    new LocalBroker(folders()),
                    id.orElseThrow(() -> RemovedBroker.notRemoved("the broker's configuration cannot be read"))));
        }
        // Without systemd the broker has to run for its removal, and then ends by itself.
        if (force || new MachineService(Service.BROKER, folders(), programs()).isManaged()) {
            steps.add(stop());
        }
        steps.add(new SetAside(config.map(known -> known.storage().directory())
                .orElse(folders().storage())));
        return steps;
    }

    @Override
    String ifLost() {
        return "'usher broker remove' removes one that is lost";
    }

    @Override
    protected void finish(PrintWriter out) {
        out.println();
        out.println("This machine is no longer a broker. To join the same site again, it needs another --id.");
        out.println("The renamed directories hold the site's data and the keys of its CA: erase them when you can.");
        Holder.nameIn(new TlsDirectory(folders().certificates(Service.GATEWAY)).clientCertificate())
                .filter(name -> id.map(SiteAuthority::gatewayBeside).equals(Optional.of(name)))
                .ifPresent(name -> out.println("The removal also revokes the certificate of " + name + ". Run 'usher"
                        + " gateway leave', or keep it with 'usher gateway join' and a token."));
        if (force) {
            out.println("If 'usher broker list' still shows it, have an administrator run:");
            out.println("  usher broker remove " + id.orElse("BROKER"));
        }
    }
}
