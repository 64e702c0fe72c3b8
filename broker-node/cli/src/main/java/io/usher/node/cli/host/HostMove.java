package io.usher.node.cli.host;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.MoveHostRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives a host another pool. */
@Command(
        name = "move",
        description = {
            "Move a host to another pool. Refused while it is up; its sessions end, and its settings stay.",
            "Stop its agent first. Afterwards set host.pool in its agent.yaml to the new pool, and start the agent."
        },
        footer = "  usher host move h1 --pool lab --yes")
final class HostMove extends DestructiveCommand {
    @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
    private String name = "";

    @Option(
            names = "--pool",
            required = true,
            paramLabel = "POOL",
            converter = NameConverter.Pool.class,
            description = "The new pool.")
    private String pool = "";

    @Override
    public String question() {
        return "Move " + name + " to " + pool + " and end its sessions?";
    }

    @Override
    public ExitCode change(BrokerClient broker, Printer printer) {
        MoveHostRequest request =
                MoveHostRequest.newBuilder().setName(name).setPool(pool).build();
        printer.removed(broker.call(HostServiceGrpc.getMoveHostMethod(), request), name);
        printer.summary(ChangeVerb.MOVE, "host " + Wording.id(name) + " to pool " + Wording.id(pool));
        return ExitCode.DONE;
    }
}
