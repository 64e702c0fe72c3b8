package io.usher.node.cli.site;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.SetLogTimeRequest;
import io.usher.proto.v1.SetLogTimeResponse;
import picocli.CommandLine.Command;

/** Sets log time to the clocks of the brokers. */
@Command(
        name = "set-time",
        description = {
            "Set the site's log time to the clocks of the brokers, after a wrong clock has moved it.",
            "Correct the clocks first: they have to agree. Sessions go on; users who are just connecting may have to"
                    + " try again."
        },
        footer = {"  usher cluster set-time --dry-run", "  usher cluster set-time --yes"})
final class SetTimeCommand extends ChangeCommand {

    @Override
    protected ExitCode run(BrokerClient broker, Printer printer) {
        askFirst("changes when schedules run", "Set log time to the clocks of the brokers?");
        SetLogTimeResponse response =
                broker.call(ClusterServiceGrpc.getSetLogTimeMethod(), SetLogTimeRequest.getDefaultInstance());
        printer.summary(
                ChangeVerb.SET,
                "log time from " + Wording.time(response.getPreviousTime()) + " to "
                        + Wording.time(response.getNewTime()));
        if (printer.isForPrograms()) {
            printer.message(response);
        }
        return ExitCode.DONE;
    }
}
