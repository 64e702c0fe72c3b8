package io.usher.node.cli.site;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.security.LockoutOption;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.JoinToken.Purpose;
import io.usher.proto.v1.RevokeCertificatesRequest;
import io.usher.proto.v1.RevokeCertificatesResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The verb for certificates that the site's CA has issued. */
@Command(
        name = "certificate",
        mixinStandardHelpOptions = true,
        description = "Manage the certificates that hosts, gateways and users get with a join token.")
@Subcommands(CertificateCommand.Revoke.class)
public final class CertificateCommand extends CommandGroup {

    /** Revokes the certificates of one holder. */
    @Command(
            name = "revoke",
            description = {
                "Revoke every certificate issued so far to a host, gateway or user, for example after a key was"
                        + " stolen.",
                "All brokers reject them immediately, even on open connections. The holder can rejoin with a new token."
            },
            footer = {"  usher certificate revoke host h1 --yes", "  usher certificate revoke user alice --yes"})
    static final class Revoke extends DestructiveCommand {
        @Parameters(
                index = "0",
                paramLabel = "KIND",
                converter = WordConverter.Joining.class,
                description = "One of host, gateway, user.")
        private Purpose purpose = Purpose.PURPOSE_UNSPECIFIED;

        @Parameters(index = "1", paramLabel = "NAME", description = "Id of the host, or name of the gateway or user.")
        private String name = "";

        @Mixin
        private LockoutOption lockout;

        @Override
        public String question() {
            return "Revoke all certificates of " + who() + "?";
        }

        private String who() {
            return Wording.word(purpose) + " " + name;
        }

        @Override
        public ExitCode change(BrokerClient broker, Printer printer) {
            RevokeCertificatesRequest request = RevokeCertificatesRequest.newBuilder()
                    .setPurpose(purpose)
                    .setId(name)
                    .build();
            RevokeCertificatesResponse response =
                    broker.call(EnrollmentServiceGrpc.getRevokeCertificatesMethod(), lockout.addTo(request, this));
            LockoutOption.warn(this, response.getWarningsList());
            printer.removed(response, who());
            printer.summary(ChangeVerb.REVOKE, "all certificates of " + who());
            return ExitCode.DONE;
        }
    }
}
