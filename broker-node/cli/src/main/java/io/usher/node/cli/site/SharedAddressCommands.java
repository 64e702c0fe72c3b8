package io.usher.node.cli.site;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.RemoveSharedAddressRequest;
import io.usher.proto.v1.RemoveSharedAddressResponse;
import io.usher.proto.v1.SetSharedAddressRequest;
import io.usher.proto.v1.SetSharedAddressResponse;
import io.usher.proto.v1.SharedAddress;
import io.usher.proto.v1.SharedAddressServiceGrpc;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The commands for the address that the gateways share. */
final class SharedAddressCommands {
    private SharedAddressCommands() {}

    /** Returns the line of 'cluster status'. */
    static String describe(SharedAddress address) {
        return address.hasLoadBalancer()
                ? "Load balancer: " + address.getLoadBalancer()
                : "Virtual IP " + address.getVirtualIp() + ": held by " + ids(address.getHoldersList()) + "; standby: "
                        + ids(address.getStandbysList());
    }

    private static String ids(List<String> gateways) {
        return gateways.isEmpty() ? "none" : gateways.stream().map(Wording::id).collect(Collectors.joining(", "));
    }

    /** Sets the address. */
    @Command(
            name = "set-address",
            description = {
                "Give all portals one address and one certificate, so that users keep working when a gateway fails.",
                "It replaces any earlier address. The gateways follow within seconds: see 'usher cluster status'."
            },
            footer = {
                "  usher site set-address --virtual-ip 10.0.0.100",
                "  usher site set-address --load-balancer desk.example.net"
            })
    static final class Set extends ChangeCommand {
        @Option(
                names = "--virtual-ip",
                paramLabel = "ADDRESS",
                description = "An unused IPv4 address in the gateways' subnet, which keepalived moves between them.")
        private Optional<String> virtualIp = Optional.empty();

        @Option(
                names = "--router-id",
                paramLabel = "N",
                description = "VRRP router id of the virtual IP, 1 to 255. Default: derived from site and address.")
        private int routerId;

        /** The manual of 1.0.0 shows it. */
        @Option(names = "--unicast", hidden = true)
        private boolean unicast;

        @Option(
                names = "--load-balancer",
                paramLabel = "HOST",
                description = "DNS name or IP address of your load balancer.")
        private Optional<String> loadBalancer = Optional.empty();

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            if (virtualIp.isPresent() == loadBalancer.isPresent()) {
                throw new ParameterException(spec().commandLine(), "give either --virtual-ip or --load-balancer");
            }
            SharedAddress.Builder address =
                    SharedAddress.newBuilder().setRouterId(routerId).setUnicast(unicast);
            virtualIp.ifPresent(address::setVirtualIp);
            loadBalancer.ifPresent(address::setLoadBalancer);
            SetSharedAddressResponse response = broker.call(
                    SharedAddressServiceGrpc.getSetSharedAddressMethod(),
                    SetSharedAddressRequest.newBuilder()
                            .setSharedAddress(address)
                            .build());
            printer.removed(response, "site");
            printer.summary(
                    ChangeVerb.SET,
                    "the address of the site to "
                            + virtualIp.or(() -> loadBalancer).orElseThrow());
            if (printer.printsSummary()) {
                printer.line("Its CA for browsers is in /var/lib/usher-gateway/shared-ca.crt on each gateway.");
            }
            return ExitCode.DONE;
        }
    }

    /** Removes the address. */
    @Command(
            name = "remove-address",
            description = {
                "Remove the address that the portals share, and its certificate.",
                "Users at that address are disconnected; their sessions keep running."
            },
            footer = "  usher site remove-address --yes")
    static final class Remove extends DestructiveCommand {
        @Override
        protected String caution() {
            return "disconnects the users at that address";
        }

        @Override
        protected String question() {
            return "Remove the address of the site, and disconnect its users?";
        }

        @Override
        protected ExitCode change(BrokerClient broker, Printer printer) {
            RemoveSharedAddressResponse response = broker.call(
                    SharedAddressServiceGrpc.getRemoveSharedAddressMethod(),
                    RemoveSharedAddressRequest.getDefaultInstance());
            printer.removed(response, "site");
            printer.summary(ChangeVerb.REMOVE, "the address of the site");
            return ExitCode.DONE;
        }
    }
}
