package io.usher.node.command.local;

import io.usher.node.broker.config.ServerConfig;
import io.usher.node.broker.config.ServerConfiguration;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.offline.SiteRecovery;
import io.usher.node.telemetry.LogThreshold;
import io.usher.node.wire.Plural;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The last resort: the last remaining broker continues alone. */
@Command(
        name = "recover",
        description = {
            "Recover a site from one surviving broker after the majority is permanently lost.",
            "The command works on the storage directory of the stopped broker, and accepts the options of 'usher"
                    + " server'. Changes that only the lost brokers have are lost permanently, so try"
                    + " everything else first, such as starting a majority again or restoring a newer backup."
                    + " If several brokers remain, compare their last entries with --dry-run. Recover only the"
                    + " broker with the highest term, and among brokers with that term, the one with the"
                    + " highest entry.",
            "The new site keeps everything in this broker's snapshots and log, even entries that may not be"
                    + " committed, since the lost brokers may have acknowledged them. It issues higher fences,"
                    + " and refuses tickets and brokers of the old site. The audit trail records who recovered"
                    + " the site and when. The old content of the directory is kept beside the new one."
        },
        footer = {
            "  usher site recover --config usher.yaml --dry-run",
            "  usher site recover --config usher.yaml --i-accept-data-loss",
            "  usher server --config usher.yaml"
        })
public final class RecoverCommand extends RunCommand<ServerConfig> {
    private static final String FLAG = "--i-accept-data-loss";

    @Option(names = FLAG, description = "Recover the site, and lose the changes that only the lost brokers have.")
    private boolean accepted;

    @Option(names = "--dry-run", description = "Show what this broker has, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--attempt",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of this recovery, 1 to 1000. If you abandoned a recovery from another broker, use"
                    + " another number, so that the two sites cannot be mixed up. Default: ${DEFAULT-VALUE}.")
    private int attempt;

    RecoverCommand() {
        super(new ServerConfiguration());
    }

    @Override
    public LogThreshold level(ServerConfig config) {
        return config.logLevel();
    }

    @Override
    public String failure() {
        return "cannot recover the site";
    }

    @Override
    public void start(ProcessStarters starters, List<ServerConfig> configs) throws IOException {
        ServerConfig config = single(configs);
        Optional<SiteRecovery.Begun> before = SiteRecovery.begun(config, attempt);
        if (before.isPresent()) {
            begun(config, before.get());
        } else if (dryRun) {
            show(config, SiteRecovery.inspect(config));
        } else if (!accepted) {
            throw refused(config, SiteRecovery.inspect(config));
        } else {
            begun(config, SiteRecovery.recover(config, attempt, System.getProperty("user.name", "unknown")));
        }
    }

    private void show(ServerConfig config, SiteRecovery.Survivor left) {
        print(
                "site         " + left.site(),
                "broker       " + config.brokerId(),
                "members      " + String.join(", ", left.members()),
                "last entry   " + left.lastIndex() + ", of term " + left.term(),
                "committed    " + left.committedIndex() + " for certain; the " + left.openEntries()
                        + " above may have been acknowledged, and are kept",
                "last command " + left.lastTime().truncatedTo(ChronoUnit.SECONDS),
                "holds        " + Plural.of(left.hosts(), "host") + ", " + Plural.of(left.sessions(), "live session"),
                "nothing was changed");
    }

    private CommandFailedException refused(ServerConfig config, SiteRecovery.Survivor left) {
        return new CommandFailedException(
                ExitCode.CONFLICT,
                "nothing was changed",
                "all changes of site " + config.siteId() + " that " + config.brokerId()
                        + " never got would be lost: those after entry " + left.lastIndex() + " of "
                        + left.lastTime().truncatedTo(ChronoUnit.SECONDS),
                "if a majority is permanently lost and there is no newer backup, add " + FLAG);
    }

    private void begun(ServerConfig config, SiteRecovery.Begun begun) {
        print(
                "site " + begun.site() + " restarts with broker " + config.brokerId() + " alone, at revision "
                        + begun.revision() + ", with " + Plural.of(begun.hosts(), "host") + " and "
                        + Plural.of(begun.sessions(), "live session"),
                "CHANGES THAT ONLY THE OTHER BROKERS HAVE ARE LOST. Keep those brokers stopped: the site refuses"
                        + " their logs and tickets",
                "the old content of the directory is in " + begun.before(),
                "start it with 'systemctl start usher-broker' or 'usher server', then add brokers with empty storage"
                        + " directories: 'usher broker join', or 'usher server --join' and 'usher broker add'");
    }

    private void print(String... lines) {
        PrintWriter out = spec().commandLine().getOut();
        for (String line : lines) {
            out.println(line);
        }
        out.flush();
    }
}
