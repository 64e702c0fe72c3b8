package io.usher.node.cli.authority;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.output.Printer;
import io.usher.proto.v1.CertificateAuthorityServiceGrpc;
import io.usher.proto.v1.GetAuthorityStatusRequest;
import io.usher.proto.v1.GetAuthorityStatusResponse;
import picocli.CommandLine.Command;

/** The verbs for the site's own CAs. */
@Command(
        name = "ca",
        mixinStandardHelpOptions = true,
        description = "Show or replace the site's own certificate authorities (CAs).")
@Subcommands({CaCommand.Status.class, RotateCommand.class})
public final class CaCommand extends CommandGroup {

    static GetAuthorityStatusResponse status(BrokerClient broker) {
        return broker.call(
                CertificateAuthorityServiceGrpc.getGetAuthorityStatusMethod(),
                GetAuthorityStatusRequest.getDefaultInstance());
    }

    /** Shows the CAs and the latest rotation. */
    @Command(
            name = "status",
            description = "Show the site's CAs, when they expire, and whom a rotation is waiting for.",
            footer = "  usher ca status")
    static final class Status extends ClientCommand {

        @Override
        protected ExitCode run(BrokerClient broker, Printer printer) {
            GetAuthorityStatusResponse status = status(broker);
            RotationText.print(printer, status);
            status.getWarningsList().forEach(warning -> printNote("warning: " + warning));
            if (RotationText.isInProgress(status)) {
                followRotation(broker);
            }
            return ExitCode.DONE;
        }
    }
}
