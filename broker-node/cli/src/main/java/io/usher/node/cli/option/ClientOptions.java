package io.usher.node.cli.option;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** A user's groups and client, which filtering rules match. */
public final class ClientOptions {

    @Option(
            names = "--group",
            paramLabel = "GROUP,...",
            split = ",",
            converter = GroupConverter.class,
            hideParamSyntax = true,
            description = "Groups that the user belongs to, for filtering rules. Put a group with a comma in double"
                    + " quotes, as in '\"CN=Staff,OU=Bremen\"'.")
    private List<String> groups = List.of();

    @Option(names = "--client-name", paramLabel = "NAME", description = "Name of the client machine.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--client-address",
            paramLabel = "ADDRESS",
            description = "Network address of the client. Default: the address from which the broker gets the call.")
    private Optional<String> address = Optional.empty();

    @Option(names = "--client-os", paramLabel = "TEXT", description = "Operating system of the client machine.")
    private Optional<String> operatingSystem = Optional.empty();

    @Option(names = "--gateway", paramLabel = "NAME", description = "Gateway through which the client connects.")
    private Optional<String> gateway = Optional.empty();

    /** Whether any detail of the client is given. */
    public boolean areGiven() {
        return !groups.isEmpty()
                || Stream.of(name, address, operatingSystem, gateway).anyMatch(Optional::isPresent);
    }

    public List<String> groups() {
        return List.copyOf(groups);
    }

    public String name() {
        return name.orElse("");
    }

    public String address() {
        return address.orElse("");
    }

    public String operatingSystem() {
        return operatingSystem.orElse("");
    }

    public String gateway() {
        return gateway.orElse("");
    }
}
