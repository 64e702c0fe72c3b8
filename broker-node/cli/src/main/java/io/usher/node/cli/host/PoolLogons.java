package io.usher.node.cli.host;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ClosingOptions;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.wire.Plural;
import io.usher.proto.v1.ControlPoolLogonsRequest;
import io.usher.proto.v1.ControlPoolLogonsResponse;
import io.usher.proto.v1.LogonControl;
import io.usher.proto.v1.PoolServiceGrpc;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets the logon control of all hosts of a pool. */
abstract class PoolLogons extends ChangeCommand {
    @Parameters(paramLabel = "POOL", converter = NameConverter.Pool.class, description = "The pool.")
    private String name;

    @Override
    public final ExitCode run(BrokerClient broker, Printer printer) {
        ControlPoolLogonsResponse response = broker.call(
                PoolServiceGrpc.getControlPoolLogonsMethod(),
                ControlPoolLogonsRequest.newBuilder()
                        .setName(name)
                        .setLogonControl(control())
                        .setAllowBelowMinimum(belowMinimum())
                        .build());
        if (printer.isForPeople() || printer.isForNames()) {
            printer.name(name);
            HostLogons.summarize(printer, control(), "the hosts of pool " + Wording.id(name));
            if (isDryRun() && printer.isForPeople()) {
                int hosts = response.getChangedHostCount();
                printer.line(Plural.of(hosts, "host") + " would change");
                printer.line(HostLogons.affectedUsers(response.getUserCount()));
            }
        } else {
            printer.message(response);
        }
        return ExitCode.DONE;
    }

    /** Who may log on. */
    abstract LogonControl control();

    /** Whether fewer hosts may be left open than the pool says. */
    abstract boolean belowMinimum();

    /** Refuses new sessions. */
    @Command(
            name = "drain",
            description = "Stop new sessions on all hosts of a pool; users can still reconnect.",
            footer = {"  usher pool drain office", "  usher pool drain office --until-restart --allow-below-minimum"})
    public static final class Drain extends PoolLogons {
        @Option(names = "--until-restart", description = "Only until the agent of each host restarts.")
        private boolean untilRestart;

        @Mixin
        private ClosingOptions closing;

        @Override
        LogonControl control() {
            return untilRestart ? LogonControl.LOGON_CONTROL_DRAIN_UNTIL_RESTART : LogonControl.LOGON_CONTROL_DRAIN;
        }

        @Override
        boolean belowMinimum() {
            return closing.belowMinimum();
        }
    }

    /** Accepts all logons. */
    @Command(
            name = "enable",
            description = "Let users log on to all hosts of the pool again, after drain or disable.",
            footer = "  usher pool enable office")
    public static final class Enable extends PoolLogons {
        @Override
        LogonControl control() {
            return LogonControl.LOGON_CONTROL_ENABLED;
        }

        @Override
        boolean belowMinimum() {
            return false;
        }
    }

    /** Refuses all logons. */
    @Command(
            name = "disable",
            description =
                    "Refuse all logons to the hosts of the pool, including reconnects. Running sessions continue.",
            footer = "  usher pool disable office --allow-below-minimum")
    public static final class Disable extends PoolLogons {
        @Mixin
        private ClosingOptions closing;

        @Override
        LogonControl control() {
            return LogonControl.LOGON_CONTROL_DISABLED;
        }

        @Override
        boolean belowMinimum() {
            return closing.belowMinimum();
        }
    }
}
