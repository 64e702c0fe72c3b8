package io.usher.node.command.backup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.BackupTable;
import io.usher.node.command.setup.StepDeadline;
import io.usher.proto.v1.BackupServiceGrpc;
import io.usher.proto.v1.BackupStatus;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.GetClusterStatusRequest;
import io.usher.proto.v1.GetClusterStatusResponse;
import io.usher.proto.v1.StartBackupsRequest;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Starts, awaits and prints the backups that the brokers take on their own machines. */
record BrokerBackups(ClientCommand command, BrokerClient broker, Printer printer) {

    GetClusterStatusResponse status() {
        return broker.call(
                ClusterServiceGrpc.getGetClusterStatusMethod(), GetClusterStatusRequest.getDefaultInstance());
    }

    static boolean any(GetClusterStatusResponse status, Predicate<BackupStatus> condition) {
        return status.getBrokersList().stream().map(BrokerStatus::getBackups).anyMatch(condition);
    }

    /** Prints the results, and fails unless every broker has succeeded. */
    void take(boolean onlyIfDue) {
        Set<String> failed = new TreeSet<>(broker.call(
                        BackupServiceGrpc.getStartBackupsMethod(),
                        StartBackupsRequest.newBuilder().setOnlyIfDue(onlyIfDue).build())
                .getUnreachableBrokersList());
        GetClusterStatusResponse status = awaitResults(failed);
        if (!any(
                status, backups -> backups.getScheduled() || !backups.getError().isEmpty())) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT, "no backup was taken", "backups are turned off", "run 'usher backup schedule'");
        }
        print(status);
        status.getBrokersList().stream()
                .filter(one -> isPending(one) || !one.getBackups().getError().isEmpty())
                .forEach(one -> failed.add(one.getBroker()));
        if (!failed.isEmpty()) {
            throw new CommandFailedException(
                    onlyIfDue || failed.size() < status.getBrokersCount() ? ExitCode.PARTLY_DONE : ExitCode.FAILED,
                    "there is no new backup on " + String.join(", ", failed),
                    "the schedule is in effect, and earlier backups were kept",
                    "correct what 'usher backup list' shows, and run 'usher backup now'");
        }
    }

    private GetClusterStatusResponse awaitResults(Set<String> unreachable) {
        StepDeadline deadline = new StepDeadline();
        GetClusterStatusResponse status = status();
        while (!deadline.isOver()
                && status.getBrokersList().stream()
                        .anyMatch(one -> isPending(one) && !unreachable.contains(one.getBroker()))) {
            deadline.pause();
            status = status();
        }
        return status;
    }

    /** A busy broker may miss one request for its status. */
    private static boolean isPending(BrokerStatus one) {
        return one.getBackups().getRunning() || !one.getError().isEmpty();
    }

    void print(GetClusterStatusResponse status) {
        printer.list(status, status.getBrokersList(), BackupTable.byBroker());
        for (BrokerStatus one : status.getBrokersList()) {
            BackupStatus backups = one.getBackups();
            String warning = "warning: the backups of " + one.getBroker() + " lack ";
            if (backups.getLacksPassphrase()) {
                command.printNote(warning + "the site's keys; set a passphrase with 'usher backup schedule'");
            } else if (backups.getScheduled() && !backups.getIncludesKeys()) {
                command.printNote(warning + "the site's keys, because it was configured manually; copy those yourself");
            } else if (backups.getScheduled() && backups.getOmittedFilesCount() > 0) {
                command.printNote(
                        warning + String.join(", ", backups.getOmittedFilesList()) + ", which the broker cannot read");
            }
        }
    }
}
