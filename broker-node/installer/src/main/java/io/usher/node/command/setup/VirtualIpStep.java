package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.system.SystemPrograms;
import io.usher.node.command.system.SystemdUnit;
import io.usher.node.wire.Subnet;
import io.usher.node.wire.VirtualIps;
import io.usher.proto.v1.Gateway;
import io.usher.proto.v1.GatewayServiceGrpc;
import io.usher.proto.v1.ListGatewaysRequest;
import io.usher.proto.v1.SetSharedAddressRequest;
import io.usher.proto.v1.SharedAddress;
import io.usher.proto.v1.SharedAddressServiceGrpc;
import java.net.SocketException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Gives the site a virtual IP, and waits until a gateway holds it. */
record VirtualIpStep(String address, MachineFolders folders, SystemPrograms programs) implements SetupStep {
    @Override
    public String what() {
        return "set the virtual IP " + address + ", and wait until keepalived has assigned it";
    }

    /** The broker checks the same, but only once the site exists. */
    @Override
    public void check() {
        List<Subnet> subnets = subnets();
        if (subnets.stream().noneMatch(subnet -> subnet.fits(address))) {
            throw refused(
                    "it is not a host address in the subnets of this machine, " + subnets,
                    "choose one that is, or leave out --virtual-ip and use a load balancer");
        }
        if (!programs.has("keepalived") || !unit().isManaged(folders.root())) {
            throw refused(
                    "it needs keepalived and " + unit().name(),
                    "run 'apt install keepalived', or leave out --virtual-ip and use a load balancer");
        }
        // In a repeated command the site's own gateway may have the address.
        if (!Files.exists(folders.configuration(Service.GATEWAY)) && VirtualIps.isInUse(address)) {
            throw refused("a machine already answers there", "choose an unused address outside the DHCP range");
        }
    }

    private List<Subnet> subnets() {
        try {
            return Subnet.all();
        } catch (SocketException e) {
            throw refused("cannot list the subnets of this machine: " + e.getMessage(), "check its network");
        }
    }

    private CommandFailedException refused(String why, String advice) {
        return new CommandFailedException(ExitCode.USAGE, "cannot use " + address + " as the virtual IP", why, advice);
    }

    private SystemdUnit unit() {
        return new SystemdUnit("usher-virtual-ip.service", programs);
    }

    @Override
    public boolean isDone() {
        return present().filter(shared -> shared.getHoldersCount() > 0).isPresent();
    }

    private Optional<SharedAddress> present() {
        return new LocalBroker(folders)
                .sharedAddress()
                .filter(shared -> shared.getVirtualIp().equals(address));
    }

    @Override
    public void run() {
        // Setting it again would reset a router id that an administrator has chosen.
        if (present().isEmpty()) {
            set();
        }
        await(this::isDone);
    }

    private void set() {
        try (BrokerClient broker = new LocalBroker(folders).connect()) {
            // The broker checks the address against the subnets that gateways have reported.
            await(() -> broker
                    .call(GatewayServiceGrpc.getListGatewaysMethod(), ListGatewaysRequest.getDefaultInstance())
                    .getGatewaysList()
                    .stream()
                    .anyMatch(gateway -> gateway.getState() == Gateway.State.STATE_UP));
            var _ = broker.call(
                    SharedAddressServiceGrpc.getSetSharedAddressMethod(),
                    SetSharedAddressRequest.newBuilder()
                            .setSharedAddress(SharedAddress.newBuilder().setVirtualIp(address))
                            .build());
        }
    }

    private void await(BooleanSupplier condition) {
        StepDeadline deadline = new StepDeadline();
        while (!condition.getAsBoolean()) {
            if (deadline.isOver()) {
                throw new CommandFailedException(
                        ExitCode.PARTLY_DONE,
                        "no gateway has taken the virtual IP " + address,
                        unit().lastLogLines(),
                        "correct this and run the command again; it resumes where it stopped");
            }
            deadline.pause();
        }
    }

    /** Reads the address. */
    static final class Converter implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            try {
                return VirtualIps.requireValid(value);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage() + ", found '" + value + "'");
            }
        }
    }
}
