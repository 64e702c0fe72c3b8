package io.usher.node.cli.authority;

import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Table;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.AwaitedHolder;
import io.usher.proto.v1.CertificateAuthority;
import io.usher.proto.v1.GetAuthorityStatusResponse;
import io.usher.proto.v1.JoinToken.Purpose;
import io.usher.proto.v1.Rotation;
import io.usher.proto.v1.Rotation.Phase;
import java.util.stream.Collectors;

/** The site's CAs and their rotation, in words. */
final class RotationText {

    /** A sentence names this many holders. */
    private static final int MOST_NAMED = 5;

    private RotationText() {}

    static boolean isInProgress(GetAuthorityStatusResponse status) {
        return status.hasRotation() && status.getRotation().getPhase() != Phase.PHASE_DONE;
    }

    static void print(Printer printer, GetAuthorityStatusResponse status) {
        Rotation rotation = status.getRotation();
        if (printer.isForPrograms()) {
            printer.message(status);
        } else if (printer.isForNames()) {
            rotation.getWaitingList().forEach(holder -> printer.line(name(holder)));
        } else {
            printer.print(authorities(printer, status));
            printer.line("");
            printRotation(printer, status);
        }
    }

    private static Table authorities(Printer printer, GetAuthorityStatusResponse status) {
        Table table = printer.table("CA", "STATE", "EXPIRES", "SHA-256");
        for (CertificateAuthority authority : status.getAuthoritiesList()) {
            table.addTexts(
                    authority.getForBrokers() ? "brokers" : "api",
                    authority.getOutgoing() ? "outgoing" : "current",
                    Wording.time(authority.getExpireTime()),
                    authority.getSha256());
        }
        return table;
    }

    private static void printRotation(Printer printer, GetAuthorityStatusResponse status) {
        Rotation rotation = status.getRotation();
        if (!isInProgress(status)) {
            printer.line(
                    status.hasRotation()
                            ? "The last rotation finished at " + Wording.time(rotation.getPhaseTime()) + "."
                            : "No rotation is on record.");
            return;
        }
        printer.line("A rotation started at " + Wording.time(rotation.getStartTime()) + ". " + phase(rotation));
        if (rotation.getWaitingTotal() > 0) {
            Table table = printer.table("WAITING FOR", "CERTIFICATE FROM", "WHAT TO DO");
            rotation.getWaitingList()
                    .forEach(holder ->
                            table.addTexts(name(holder), Wording.time(holder.getIssueTime()), advice(holder)));
            printer.line("");
            printer.print(table);
        }
        if (rotation.getPhase() == Phase.PHASE_CLIENTS && rotation.getWaitingTotal() > 0) {
            printer.line("");
            printer.line(rotation.getRenewedCount() + " renewed, " + rotation.getWaitingTotal()
                    + " waiting. 'usher ca rotate --skip-waiting' goes on without them.");
        }
    }

    static String phase(Rotation rotation) {
        return switch (rotation.getPhase()) {
            case PHASE_TRUST -> "Phase 1 of 5: the brokers get the new CAs.";
            case PHASE_BROKERS -> "Phase 2 of 5: the brokers use the new CA among themselves.";
            case PHASE_CLIENTS -> "Phase 3 of 5: hosts, gateways and users renew their certificates.";
            case PHASE_SWITCH -> "Phase 4 of 5: the brokers show clients the new CA.";
            case PHASE_DROP -> "Phase 5 of 5: the old CA is dropped.";
            case PHASE_DONE -> "The rotation is done: certificates of the old CAs are refused.";
            case PHASE_UNSPECIFIED, UNRECOGNIZED -> "It is in a phase that this version does not know.";
        };
    }

    private static String advice(AwaitedHolder holder) {
        if (holder.hasCredential()) {
            return "'usher credential rotate', install the files, and wait for the overlap to end";
        }
        if (holder.getPurpose() == Purpose.PURPOSE_BROKER) {
            return holder.getProblem().isEmpty() ? "wait" : "start or remove it: " + holder.getProblem();
        }
        return holder.getPurpose() == Purpose.PURPOSE_USER
                ? "have them run a command, such as 'usher role whoami'"
                : "start or upgrade it";
    }

    private static String name(AwaitedHolder holder) {
        return (holder.hasCredential() ? "credential" : Wording.word(holder.getPurpose())) + " " + holder.getId();
    }

    /** Names those whom the rotation waits for. */
    static String waiting(Rotation rotation) {
        int more = rotation.getWaitingTotal() - MOST_NAMED;
        return rotation.getWaitingList().stream()
                        .limit(MOST_NAMED)
                        .map(RotationText::name)
                        .collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
