package io.usher.node.cli.power;

import io.usher.node.cli.option.Fields;
import io.usher.proto.v1.Host;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The machine that runs a host. */
public final class MachineOption {

    @Option(
            names = "--machine",
            paramLabel = "DRIVER:ID",
            description = "The machine that runs the host, so that Usher can start and stop it, as in kvm:desk-7."
                    + " DRIVER is one of power.drivers in the brokers' configuration.")
    private Optional<String> machine = Optional.empty();

    @Option(names = "--no-machine", description = "Do not manage the power of the host.")
    private boolean none;

    public Fields fill(Fields fields, Host.Builder host) {
        return fields.set("machine", none ? Optional.of("") : machine, host::setMachine);
    }
}
