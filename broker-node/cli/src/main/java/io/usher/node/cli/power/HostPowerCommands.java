package io.usher.node.cli.power;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.output.Printer;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ResetHostRequest;
import io.usher.proto.v1.ResetHostResponse;
import io.usher.proto.v1.StartHostRequest;
import io.usher.proto.v1.StartHostResponse;
import io.usher.proto.v1.StopHostRequest;
import io.usher.proto.v1.StopHostResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The verbs that start, stop and reset the machine of a host. */
public final class HostPowerCommands {

    private HostPowerCommands() {}

    /** Starts a machine. */
    @Command(
            name = "start",
            description = {"Start the machine of a host.", "Requires a machine: see 'usher host update --machine'."},
            footer = {"  usher host start h1", "  usher host start h1 --wait 5m"})
    public static final class Start extends ChangeCommand {
        @Mixin
        private PowerChange change;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            StartHostResponse response = broker.call(
                    HostServiceGrpc.getStartHostMethod(),
                    StartHostRequest.newBuilder().setName(change.name()).build());
            return change.finish(
                    "start",
                    PowerChange.accepted(response.getHeader(), response.getHost()),
                    broker,
                    printer,
                    this::now);
        }
    }

    /** Stops a machine. */
    @Command(
            name = "stop",
            description = {
                "Switch off the machine of a host. Refused while it has a session, or a user waits for it.",
                "Drain the host as well, or its pool may start it again."
            },
            footer = {"  usher host stop h1", "  usher host stop h1 --wait 5m"})
    public static final class Stop extends ChangeCommand {
        @Mixin
        private PowerChange change;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            StopHostResponse response = broker.call(
                    HostServiceGrpc.getStopHostMethod(),
                    StopHostRequest.newBuilder().setName(change.name()).build());
            return change.finish(
                    "stop", PowerChange.accepted(response.getHeader(), response.getHost()), broker, printer, this::now);
        }
    }

    /** Resets a machine. */
    @Command(
            name = "reset",
            description = {
                "Return the machine of a host to its snapshot, which discards all changes on it.",
                "A machine from a template is deleted instead. Refused while it has a session, or a user waits for it."
            },
            footer = {"  usher host reset h1 --yes"})
    public static final class Reset extends DestructiveCommand {
        @Mixin
        private PowerChange change;

        @Override
        public String question() {
            return "Reset " + change.name() + " and discard all changes on it?";
        }

        @Override
        public ExitCode change(BrokerClient broker, Printer printer) {
            ResetHostResponse response = broker.call(
                    HostServiceGrpc.getResetHostMethod(),
                    ResetHostRequest.newBuilder().setName(change.name()).build());
            return change.finish(
                    "reset",
                    PowerChange.accepted(response.getHeader(), response.getHost()),
                    broker,
                    printer,
                    this::now);
        }
    }
}
