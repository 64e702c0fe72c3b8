package io.usher.node.cli.host;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.EndJobsRequest;
import io.usher.proto.v1.EndJobsResponse;
import io.usher.proto.v1.HostHealthServiceGrpc;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Kills what a user has left running on a host. */
@Command(
        name = "end-jobs",
        description = "Kill a user's detached jobs on a host, which 'usher host top' shows. Sessions continue.",
        footer = "  usher host end-jobs h1 --user alice --yes")
final class HostEndJobsCommand extends DestructiveCommand {
    @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
    private String name = "";

    @Option(names = "--user", required = true, paramLabel = "USER", description = "The account's name on the host.")
    private String user = "";

    @Override
    public String question() {
        return "Kill " + jobs() + "?";
    }

    @Override
    public ExitCode change(BrokerClient broker, Printer printer) {
        EndJobsResponse response = broker.call(
                HostHealthServiceGrpc.getEndJobsMethod(),
                EndJobsRequest.newBuilder().setName(name).setUser(user).build());
        printer.removed(response, name);
        printer.summary(ChangeVerb.KILL, jobs());
        return ExitCode.DONE;
    }

    private String jobs() {
        return "the detached jobs of " + user + " on " + Wording.id(name);
    }
}
