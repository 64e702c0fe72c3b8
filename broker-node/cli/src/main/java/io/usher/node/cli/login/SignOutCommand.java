package io.usher.node.cli.login;

import io.usher.client.CallFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.security.LockoutOption;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.ActionServiceGrpc;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.JoinToken.Purpose;
import io.usher.proto.v1.RequestActionsRequest;
import io.usher.proto.v1.RequestActionsResponse;
import io.usher.proto.v1.RevokeCertificatesRequest;
import io.usher.proto.v1.RevokeCertificatesResponse;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.SignOutUserRequest;
import io.usher.proto.v1.SignOutUserResponse;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Signs a user out everywhere. */
@Command(
        name = "sign-out",
        description = {
            "Sign a user out of every portal and the console, and discard the groups recorded at sign-in.",
            "Tabs and tunnels are disconnected. The user's sessions keep running: 'usher session end' ends them."
        },
        footer = {"  usher sign-out alice --yes", "  usher sign-out alice --all --yes"})
public final class SignOutCommand extends DestructiveCommand {

    @Parameters(paramLabel = "USER", description = "The user.")
    private String user = "";

    @Option(
            names = "--all",
            description = "Also revoke the user's certificates and the join tokens for or by the user,"
                    + " disconnect all of the user's RDP clients, and name the credentials that the user may have."
                    + " For administrators.")
    private boolean all;

    @Mixin
    private LockoutOption lockout;

    @Override
    public String question() {
        return all
                ? "Sign " + user + " out everywhere, revoke their certificates and disconnect their sessions?"
                : "Sign " + user + " out everywhere?";
    }

    @Override
    public ExitCode change(BrokerClient broker, Printer printer) {
        // Certificates first: they could make new sign-ins, and a caller without the right changes nothing.
        boolean isRevoked = all && revokeCertificates(broker);
        SignOutUserResponse response = broker.call(
                SignInServiceGrpc.getSignOutUserMethod(),
                SignOutUserRequest.newBuilder().setUser(user).build());
        if (all) {
            return disconnect(broker, printer, response, isRevoked);
        }
        printer.removed(response, printer.isForNames() ? user : "sign-ins ended: " + response.getEndedSignIns());
        printer.summary(ChangeVerb.SIGN_OUT, user + " (sign-ins: " + response.getEndedSignIns() + ")");
        return ExitCode.DONE;
    }

    /** Returns false if the site's certificates come from another CA. */
    private boolean revokeCertificates(BrokerClient broker) {
        try {
            RevokeCertificatesRequest request = RevokeCertificatesRequest.newBuilder()
                    .setPurpose(Purpose.PURPOSE_USER)
                    .setId(user)
                    .setRequestId(requestIdOf("revoke"))
                    .build();
            RevokeCertificatesResponse response =
                    broker.call(EnrollmentServiceGrpc.getRevokeCertificatesMethod(), lockout.addTo(request, this));
            LockoutOption.warn(this, response.getWarningsList());
            return true;
        } catch (CallFailedException e) {
            if (!e.reason().equals(Optional.of("ENROLLMENT_NOT_SERVED"))) {
                throw e;
            }
            warn("this site does not issue certificates; revoke those of the user at your own CA");
            return false;
        }
    }

    private ExitCode disconnect(
            BrokerClient broker, Printer printer, SignOutUserResponse signedOut, boolean isRevoked) {
        RequestActionsResponse asked = broker.call(
                ActionServiceGrpc.getRequestActionsMethod(),
                RequestActionsRequest.newBuilder()
                        .setKind(Action.Kind.KIND_DISCONNECT)
                        .setUser(user)
                        .setRequestId(requestIdOf("disconnect"))
                        .build());
        String done = "sign-ins ended: " + signedOut.getEndedSignIns() + ", disconnects requested: "
                + asked.getRequestedCount() + (isRevoked ? ", certificates revoked" : "");
        if (printer.isForPrograms()) {
            printer.message(signedOut, asked.toBuilder().clearHeader().build());
        } else {
            printer.name(printer.isForNames() ? user : done);
        }
        printer.summary(ChangeVerb.SIGN_OUT, user + " (" + done + ")");
        for (String credential : new PersonalCredentials(broker, user).find()) {
            warn(user + " may have the key of the credential " + credential + ", which still works; run"
                    + " 'usher credential revoke " + credential + "', or rotate it with --overlap 0s");
        }
        if (asked.getLeftCount() > 0) {
            warn("there is no room for " + asked.getLeftCount() + " more disconnects; run the command again");
            return ExitCode.PARTLY_DONE;
        }
        return ExitCode.DONE;
    }

    /** Each step needs an id of its own; without one from the user it gets a random one. */
    private String requestIdOf(String step) {
        return requestId()
                .map(id -> UUID.nameUUIDFromBytes((step + " " + id).getBytes(StandardCharsets.UTF_8))
                        .toString())
                .orElse("");
    }

    private void warn(String text) {
        spec().commandLine().getErr().println("warning: " + text);
        spec().commandLine().getErr().flush();
    }

    @Override
    public OutputFormat defaultFormat() {
        return OutputFormat.TABLE;
    }
}
