package io.usher.node.cli.login;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.SignOutUserRequest;
import io.usher.proto.v1.SignOutUserResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Signs a user out everywhere. */
@Command(
        name = "sign-out",
        description = {
            "End all sign-ins of a user, at every portal and in the console, and forget the groups that they told.",
            "The user's sessions go on: 'usher session end' ends them."
        },
        footer = "  usher sign-out alice --yes")
public final class SignOutCommand extends DestructiveCommand {

    @Parameters(paramLabel = "USER", description = "The user.")
    private String user = "";

    @Override
    public String question() {
        return "Sign " + user + " out everywhere?";
    }

    @Override
    public ExitCode change(BrokerClient broker, Printer printer) {
        SignOutUserResponse response = broker.call(
                SignInServiceGrpc.getSignOutUserMethod(),
                SignOutUserRequest.newBuilder().setUser(user).build());
        printer.removed(response, printer.isForNames() ? user : "sign-ins ended: " + response.getEndedSignIns());
        return ExitCode.DONE;
    }

    @Override
    public OutputFormat usualFormat() {
        return OutputFormat.TABLE;
    }
}
