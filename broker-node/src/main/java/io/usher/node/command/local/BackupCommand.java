package io.usher.node.command.local;

import io.usher.node.broker.config.ServerConfig;
import io.usher.node.broker.config.ServerConfiguration;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Progress;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.Version;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.OutputOptions;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.BackupTable;
import io.usher.node.command.backup.BackupListCommand;
import io.usher.node.command.backup.BackupNowCommand;
import io.usher.node.command.backup.BackupScheduleCommand;
import io.usher.node.command.backup.KeysOptions;
import io.usher.node.command.backup.LocalKeys;
import io.usher.node.command.backup.PassphraseOption;
import io.usher.node.config.Address;
import io.usher.node.config.option.ConfigurationException;
import io.usher.node.offline.OfflineBackups;
import io.usher.node.telemetry.LogThreshold;
import io.usher.node.wire.Plural;
import io.usher.proto.v1.Backup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The verbs for backups. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description = "Manage backups. A backup is one file with the whole state of a site.")
@Subcommands({
    BackupScheduleCommand.class,
    BackupListCommand.class,
    BackupNowCommand.class,
    BackupCommand.Save.class,
    BackupCommand.Verify.class,
    BackupCommand.Restore.class
})
public final class BackupCommand extends CommandGroup {

    /** Takes a backup. */
    @Command(
            name = "save",
            description = {
                "Write a backup of the site to a file. Any broker can send it, and the site keeps working meanwhile.",
                "With --passphrase-file it includes the site's keys and the access record, so that 'usher site"
                        + " restore' can bring the site back on a bare machine. Otherwise it contains the names of"
                        + " users, but no passwords and no private keys."
            },
            footer = {
                "  usher backup save monday.backup --passphrase-file /etc/usher/backup-passphrase",
                "  usher backup save /var/backups/usher/monday.backup"
            })
    static final class Save extends ReadCommand {
        @Parameters(paramLabel = "FILE", description = "The file to write.")
        private Path file;

        @Option(names = "--replace", description = "Replace the file if it exists.")
        private boolean replace;

        @Mixin
        private KeysOptions keysOptions;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Optional<LocalKeys> keys = keysOptions.keys();
            keys.ifPresent(found -> found.warnings().forEach(warning -> printNote("warning: " + warning)));
            // Root may also have a login at another site, whose state does not go with these keys.
            Optional<Address> own = keys.flatMap(LocalKeys::socket)
                    .filter(socket -> connection().servers().isEmpty());
            if (own.isEmpty()) {
                return save(broker, keys, printer);
            }
            try (BrokerClient local = connectTo(
                    new ConnectionOptions.Asked(List.of(own.get()), connection().site()))) {
                return save(local, keys, printer);
            }
        }

        private ExitCode save(BrokerClient broker, Optional<LocalKeys> keys, Printer printer) {
            Backups backups = ProcessStarters.of(spec()).backups();
            Progress progress = Progress.of(spec(), surroundings().terminal());
            BackupFile target = new BackupFile(file, replace, backups, keys);
            Backup backup = target.receive(broker, consistency(), progress);
            printer.one(backup, backup, BackupTable.view());
            printer.summary(
                    ChangeVerb.SAVE,
                    "the backup " + (keys.isPresent() ? "with" : "without") + " the site's keys to " + file);
            return ExitCode.DONE;
        }
    }

    /** Checks a backup. */
    @Command(
            name = "verify",
            mixinStandardHelpOptions = true,
            versionProvider = Version.class,
            description = {
                "Check a whole backup and show its contents. This needs no broker.",
                "The digest is the one that 'usher cluster digest' shows for the same revision."
            },
            footer = "  usher backup verify /var/backups/usher/monday.backup")
    static final class Verify implements Callable<Integer> {
        @Spec
        private CommandSpec spec;

        @Parameters(paramLabel = "FILE", description = "The backup.")
        private Path file;

        @Mixin
        private OutputOptions output;

        @Mixin
        private PassphraseOption passphrase;

        @Override
        public Integer call() {
            Backups backups = ProcessStarters.of(spec).backups();
            try {
                Backup backup = backups.inspect(file);
                Optional<String> keys = passphrase.verify(file);
                Printer printer = output.printer(spec, OutputFormat.TABLE, false);
                printer.one(backup, backup, BackupTable.view());
                if (printer.isForPeople()) {
                    keys.ifPresent(printer::line);
                }
                return ExitCode.DONE.code();
            } catch (IOException e) {
                String toDo = Files.exists(file) ? "take another backup" : "specify a backup file";
                throw CommandFailedException.unusableFile(file, e, toDo);
            }
        }
    }

    /** Founds a site from a backup. */
    @Command(
            name = "restore",
            description = {
                "Restore a backup into a broker's empty storage directory. The broker then starts as a new site.",
                "The new site has the settings, hosts and sessions of the old one, but it refuses the old brokers"
                        + " and their tickets. This command accepts the options of 'usher server'.",
                "If the configuration lists several brokers, restore the same file on each of them. This command"
                        + " restores no keys; 'usher site restore' does."
            },
            footer = {"  usher backup restore monday.backup --config usher.yaml", "  usher server --config usher.yaml"})
    static final class Restore extends RunCommand<ServerConfig> {
        /** Does not match a key that exists but is unreadable: that complaint goes on after a comma. */
        private static final Pattern MISSING_KEY =
                Pattern.compile("-tls\\.key: expected a file that can be read, found none at ([^,]+)$");

        @Parameters(paramLabel = "FILE", description = "The backup.")
        private Path file;

        @Option(
                names = "--attempt",
                paramLabel = "N",
                defaultValue = "1",
                description = "Number of this restore, 1 to 1000. Each additional restore of the same backup needs"
                        + " another number, so that the restored sites cannot be mixed up. Default:"
                        + " ${DEFAULT-VALUE}.")
        private int attempt;

        Restore() {
            super(new ServerConfiguration());
        }

        @Override
        public LogThreshold level(ServerConfig config) {
            return config.logLevel();
        }

        @Override
        public String failure() {
            return "cannot restore " + file;
        }

        @Override
        protected RuntimeException explain(ConfigurationException invalid) {
            return invalid.complaints().stream()
                    .map(MISSING_KEY::matcher)
                    .filter(Matcher::find)
                    .findFirst()
                    .<RuntimeException>map(key -> new CommandFailedException(
                            ExitCode.USAGE,
                            failure(),
                            "this command restores only the state, and this machine lacks the site's keys, such as "
                                    + key.group(1),
                            "run 'usher site restore " + file + "', which also restores the keys in a backup"))
                    .orElse(invalid);
        }

        @Override
        public void start(ProcessStarters starters, List<ServerConfig> configs) throws IOException {
            ServerConfig config = single(configs);
            Backup begun = starters.backups().restore(file, attempt, config);
            spec().commandLine()
                    .getOut()
                    .println("broker " + config.brokerId() + " of site " + begun.getSiteId()
                            + " will start at revision "
                            + begun.getRevision() + " with " + Plural.of(begun.getHosts(), "host") + " and "
                            + Plural.of(begun.getSessions(), "session") + " of " + Wording.time(begun.getTime())
                            + "; start it with 'systemctl start usher-broker' or 'usher server'");
            if (config.joinPeer().isPresent()) {
                spec().commandLine()
                        .getOut()
                        .println("it starts alone, since its configuration has 'join' instead of peers: do not"
                                + " restore the other brokers, but let them join it with empty storage directories");
            }
            spec().commandLine().getOut().flush();
            PrintWriter err = spec().commandLine().getErr();
            err.println("warning: the restore undoes every change after " + Wording.time(begun.getTime())
                    + ": certificates, credentials and roles that were revoked since then are valid again. Repeat"
                    + " those revocations with 'usher certificate revoke', 'usher credential revoke' and 'usher role"
                    + " revoke' before you let users in.");
            List<String> secrets = OfflineBackups.secrets(file);
            if (!secrets.isEmpty()) {
                err.println("warning: the key that decrypts " + String.join(", ", secrets) + " is not restored. Copy"
                        + " second-factor-keys from the old storage directory, or give the secrets again with"
                        + " 'usher site config set'.");
            }
            err.flush();
        }
    }
}
