package io.usher.node.cli.host;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.HostTable;
import io.usher.proto.v1.ControlHostLogonsRequest;
import io.usher.proto.v1.ControlHostLogonsResponse;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.LogonControl;
import picocli.CommandLine.Parameters;

/** Sets the logon control of a host. */
abstract class HostLogons extends ChangeCommand {
    @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
    private String name;

    @Override
    public final ExitCode run(BrokerClient broker, Printer printer) {
        ControlHostLogonsResponse response = broker.call(
                HostServiceGrpc.getControlHostLogonsMethod(),
                ControlHostLogonsRequest.newBuilder()
                        .setName(name)
                        .setLogonControl(control())
                        .setAllowBelowMinimum(belowMinimum())
                        .build());
        printer.one(response, response.getHost(), HostTable.at(now()));
        summarize(printer, control(), "host " + Wording.id(name));
        if (isDryRun() && printer.isForPeople()) {
            printer.line(affectedUsers(response.getUserCount()));
        }
        return ExitCode.DONE;
    }

    /** @param hosts the affected hosts, as in "host h1" */
    static void summarize(Printer printer, LogonControl control, String hosts) {
        switch (control) {
            case LOGON_CONTROL_ENABLED -> printer.summary(ChangeVerb.ENABLE, "logons on " + hosts);
            case LOGON_CONTROL_DISABLED -> printer.summary(ChangeVerb.DISABLE, "logons on " + hosts);
            case LOGON_CONTROL_DRAIN_UNTIL_RESTART ->
                printer.summary(ChangeVerb.START, "draining " + hosts + " until the agent restarts");
            default -> printer.summary(ChangeVerb.START, "draining " + hosts);
        }
    }

    /** The affected users, which the change itself does not show. */
    static String affectedUsers(int users) {
        return users + (users == 1 ? " user has" : " users have") + " sessions there, which keep running";
    }

    /** Who may log on. */
    abstract LogonControl control();

    /** Whether fewer hosts may be left open than the pool says. */
    abstract boolean belowMinimum();
}
