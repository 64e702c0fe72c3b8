package io.usher.node.cli.login;

import io.usher.client.CallFailedException;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.client.CallSettings;
import io.usher.node.cli.client.SavedLogin;
import io.usher.node.cli.option.BrokerChannels;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.SiteAuthority;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.RevokeLoginRequest;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Asks a site to revoke the key of a saved login. */
final class LoginRevocation {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private LoginRevocation() {}

    /** Returns the failure to report once the files are deleted, if a copy of the key would still work. */
    static Optional<CommandFailedException> attempt(SavedLogin login, CommandSpec spec) {
        if (login.certificate().isEmpty()) {
            return Optional.empty();
        }
        Holder holder;
        try {
            holder = Holder.of(
                    PemFiles.readCertificates(login.certificate().get()).getFirst());
        } catch (IOException | GeneralSecurityException e) {
            return Optional.of(notRevoked("its certificate cannot be read", "NAME"));
        }
        if (login.expiry().isPresent()) {
            return Optional.empty();
        }
        if (!holder.units().contains(SiteAuthority.USERS)) {
            noteOtherIssuer(spec);
            return Optional.empty();
        }
        return revoke(login, spec).map(why -> notRevoked(why, holder.commonName()));
    }

    /** Returns why it failed. */
    private static Optional<String> revoke(SavedLogin login, CommandSpec spec) {
        try (BrokerClient broker = connect(login)) {
            var _ = broker.call(EnrollmentServiceGrpc.getRevokeLoginMethod(), RevokeLoginRequest.getDefaultInstance());
            return Optional.empty();
        } catch (CallFailedException e) {
            String reason = e.details().decisive().reason().orElse("");
            if (reason.equals("ENROLLMENT_NOT_SERVED")) {
                noteOtherIssuer(spec);
                return Optional.empty();
            }
            // The site refuses the key already.
            if (reason.equals("UNAUTHENTICATED")) {
                return Optional.empty();
            }
            return Optional.of(
                    reason.isEmpty() && e.isTransient()
                            ? "no broker could be reached"
                            : "the site answered: " + e.details().decisive().message());
        } catch (CommandFailedException e) {
            return Optional.of("its files cannot be used");
        }
    }

    private static BrokerClient connect(SavedLogin login) {
        BrokerChannels channels = BrokerChannels.secure(login.authority(), login.certificate(), login.key());
        return new BrokerClient(
                login.site().map(channels::naming).orElse(channels),
                new CallSettings(login.servers(), TIMEOUT, Optional.empty(), PAUSE));
    }

    private static void noteOtherIssuer(CommandSpec spec) {
        spec.commandLine()
                .getErr()
                .println("note: the certificate is not a login from the site's CA, so other copies of its key still"
                        + " work until its issuer revokes it");
        spec.commandLine().getErr().flush();
    }

    private static CommandFailedException notRevoked(String why, String user) {
        return new CommandFailedException(
                ExitCode.PARTLY_DONE,
                "the login is deleted on this machine, but its key was not revoked",
                why,
                "if a copy of the key may exist, have an administrator run 'usher certificate revoke user " + user
                        + "', which ends all your logins");
    }
}
