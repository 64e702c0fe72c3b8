package io.usher.node.cli.authority;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.proto.v1.CertificateAuthorityServiceGrpc;
import io.usher.proto.v1.GetAuthorityStatusResponse;
import io.usher.proto.v1.Rotation;
import io.usher.proto.v1.SkipRenewalsRequest;
import io.usher.proto.v1.StartRotationRequest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts a rotation of the site's CAs, or returns to the one in progress, and waits for it. */
@Command(
        name = "rotate",
        description = {
            "Replace both of the site's CAs without downtime, after a broker was lost or before they expire.",
            "Brokers, hosts, gateways and logged-in users renew their certificates by themselves. Join tokens are"
                    + " revoked. The credentials of programs have to be rotated in phase 3.",
            "The site goes on with the rotation when this command ends. While one is in progress, the command waits"
                    + " for it and starts no other."
        },
        footer = {"  usher ca rotate", "  usher ca rotate --skip-waiting --yes"})
final class RotateCommand extends ChangeCommand {

    private static final long PAUSE_MILLIS = 500;

    @Option(
            names = "--skip-waiting",
            description = "Continue the rotation in progress without the hosts, gateways and users that have not"
                    + " renewed. They have to join again.")
    private boolean skipsWaiting;

    @Option(names = "--force", description = "Start even if it locks out hosts whose keys the site has not recorded.")
    private boolean isForced;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            defaultValue = "2m",
            converter = ConnectionOptions.DurationConverter.class,
            description = "How long to wait for the end of the rotation. Default: ${DEFAULT-VALUE}.")
    private Duration timeout = Duration.ZERO;

    @Override
    protected ExitCode run(BrokerClient broker, Printer printer) {
        GetAuthorityStatusResponse status = CaCommand.status(broker);
        status.getWarningsList().forEach(warning -> printNote("warning: " + warning));
        if (!isDryRun()) {
            // The site must know the key of this login before a start, and its renewal before a skip.
            followRotation(broker);
        }
        if (skipsWaiting) {
            skip(broker, CaCommand.status(broker).getRotation());
        } else if (!RotationText.isInProgress(status)) {
            confirm("Replace the site's CAs, and revoke all join tokens?");
            broker.call(
                    CertificateAuthorityServiceGrpc.getStartRotationMethod(),
                    StartRotationRequest.newBuilder().setForce(isForced).build());
            printer.summary(ChangeVerb.START, "a rotation of the site's CAs");
        }
        return isDryRun() ? ExitCode.DONE : await(broker, printer);
    }

    private void confirm(String question) {
        askFirst("cannot be undone", question);
    }

    private void skip(BrokerClient broker, Rotation rotation) {
        if (rotation.getPhase() == Rotation.Phase.PHASE_CLIENTS && rotation.getWaitingTotal() > 0) {
            printNote("Not renewed: " + RotationText.waiting(rotation) + ".");
        }
        confirm("Lock out the hosts, gateways and users that have not renewed?");
        broker.call(CertificateAuthorityServiceGrpc.getSkipRenewalsMethod(), SkipRenewalsRequest.getDefaultInstance());
    }

    private ExitCode await(BrokerClient broker, Printer printer) {
        long start = System.nanoTime();
        String told = "";
        while (true) {
            GetAuthorityStatusResponse status = CaCommand.status(broker);
            followRotation(broker);
            String phase = RotationText.phase(status.getRotation());
            if (!phase.equals(told)) {
                printNote(phase);
                told = phase;
            }
            if (!RotationText.isInProgress(status)) {
                RotationText.print(printer, status);
                return ExitCode.DONE;
            }
            if (Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) >= 0) {
                throw unfinished(status.getRotation());
            }
            pause();
        }
    }

    private static CommandFailedException unfinished(Rotation rotation) {
        return new CommandFailedException(
                ExitCode.PARTLY_DONE,
                "the rotation is not done yet",
                rotation.getWaitingTotal() > 0
                        ? "it waits for " + RotationText.waiting(rotation)
                        : "the site goes on with it",
                "'usher ca status' shows how far it is, and what to do");
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException(
                    ExitCode.INTERRUPTED, "interrupted", "the site goes on with the rotation", "see 'usher ca status'");
        }
    }
}
