package io.usher.node.command.backup;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.output.Printer;
import picocli.CommandLine.Command;

/** Takes a backup outside the schedule. */
@Command(
        name = "now",
        description = {
            "Have every broker take a backup now, and wait for the results.",
            "These extra backups do not displace the daily ones."
        },
        footer = "  usher backup now")
public final class BackupNowCommand extends ClientCommand {
    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        new BrokerBackups(this, broker, printer).take(false);
        return ExitCode.DONE;
    }
}
