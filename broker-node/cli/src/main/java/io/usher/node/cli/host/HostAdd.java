package io.usher.node.cli.host;

import com.google.common.net.InetAddresses;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.HostTable;
import io.usher.node.cli.schema.SettingOptions;
import io.usher.node.config.Address;
import io.usher.proto.v1.AddHostRequest;
import io.usher.proto.v1.AddHostResponse;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Adds an agentless host. */
@Command(
        name = "add",
        description = {
            "Add an agentless host, such as a Windows machine.",
            "Gateways proxy its connections after 'usher site config set agentless-hosts.port=3391'. Other"
                    + " hosts register when their agent starts."
        },
        footer = "  usher host add win7.example --pool old --agentless")
final class HostAdd extends ChangeCommand {

    @Parameters(
            paramLabel = "HOST[:PORT]",
            converter = RdpAddressConverter.class,
            description = "RDP address of the host. Default port: 3389.")
    private Address address;

    @Option(
            names = "--pool",
            required = true,
            paramLabel = "POOL",
            converter = NameConverter.Pool.class,
            description = "Pool of the host.")
    private String pool = "";

    @Option(
            names = "--agentless",
            description = "The host has no agent. Required, because hosts with an agent register themselves.")
    private boolean agentless;

    @Option(names = "--id", paramLabel = "ID", description = "Id of the host. Default: the first part of its name.")
    private Optional<String> id = Optional.empty();

    @Mixin
    private final SettingOptions machine = new SettingOptions(Host.getDescriptor(), "machine");

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        if (!agentless) {
            throw new ParameterException(
                    spec().commandLine(),
                    "a host with an agent registers itself; for a host without one, add --agentless");
        }
        Host.Builder host = Host.newBuilder().setPool(pool).setAgentlessAddress(address.toString());
        machine.fill(host);
        AddHostResponse response = broker.call(
                HostServiceGrpc.getAddHostMethod(),
                AddHostRequest.newBuilder()
                        .setHostId(id.orElseGet(this::name))
                        .setHost(host)
                        .build());
        printer.one(response, response.getHost(), HostTable.at(now()));
        printer.summary(ChangeVerb.ADD, "agentless host " + id.orElseGet(this::name) + " to pool " + Wording.id(pool));
        return ExitCode.DONE;
    }

    /** An IP address has no first part, and names of Windows machines may have characters that ids lack. */
    private String name() {
        String host = address.host().toLowerCase(Locale.ROOT);
        String name = (InetAddresses.isInetAddress(host) ? host : host.replaceFirst("\\..*", ""))
                .replaceAll("[^a-z0-9.]", "-")
                .replaceAll("^-+|-+$", "");
        if (name.isEmpty()) {
            throw new ParameterException(
                    spec().commandLine(), "cannot derive a host id from '" + address.host() + "'; give one with --id");
        }
        return name;
    }

    /** Reads an address whose port may be left out. */
    static final class RdpAddressConverter implements ITypeConverter<Address> {

        private static final int RDP_PORT = 3389;

        @Override
        public Address convert(String value) {
            String host = value.strip();
            if (InetAddresses.isInetAddress(host)) {
                return new Address(host, RDP_PORT);
            }
            boolean hasPort = host.contains(":") && !host.endsWith("]");
            return new ConnectionOptions.AddressConverter().convert(hasPort ? host : host + ":" + RDP_PORT);
        }
    }
}
