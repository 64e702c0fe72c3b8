package io.usher.node.command.backup;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.output.Printer;
import io.usher.proto.v1.BackupStatus;
import io.usher.proto.v1.GetClusterStatusResponse;
import picocli.CommandLine.Command;

/** Shows the scheduled backups. */
@Command(
        name = "list",
        description = "Show the latest backup of each broker, how many it keeps, and why its last attempt failed.",
        footer = {"  usher backup list", "  usher backup list -o wide"})
public final class BackupListCommand extends ClientCommand {
    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        BrokerBackups backups = new BrokerBackups(this, broker, printer);
        GetClusterStatusResponse status = backups.status();
        backups.print(status);
        if (printer.isForPeople() && !BrokerBackups.any(status, BackupStatus::getScheduled)) {
            printNote("warning: backups are not scheduled; run 'usher backup schedule'");
        }
        return ExitCode.DONE;
    }
}
