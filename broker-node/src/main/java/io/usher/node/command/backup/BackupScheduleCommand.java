package io.usher.node.command.backup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Terminal;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.siteconfig.ServedConfig;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.section.BackupSection;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigSetting;
import io.usher.proto.v1.SiteConfigValue;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import io.usher.proto.v1.UpdateSiteConfigResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Sets the section "backups" of the site's configuration, and waits for the first backups. */
@Command(
        name = "schedule",
        description = {
            "Change the passphrase or the time of the daily backups, or turn them off or on.",
            "Each broker writes to /var/lib/usher-backups on its machine. One file and the passphrase are enough for"
                    + " 'usher site restore'. Options that you leave out keep their values."
        },
        footer = {"  usher backup schedule", "  usher backup schedule --time 23:00 --time-zone Europe/Berlin --keep 14"
        })
public final class BackupScheduleCommand extends ChangeCommand {
    @Option(
            names = PassphraseOption.NAME,
            paramLabel = "FILE",
            description = "File with a passphrase of at least 16 characters. Default: ask if the site has none.")
    private Optional<Path> passphraseFile = Optional.empty();

    @Option(names = "--time", paramLabel = "HH:MM", description = "Time of day. Initially 02:30.")
    private Optional<String> time = Optional.empty();

    @Option(names = "--time-zone", paramLabel = "ZONE", description = "Time zone of --time. Initially UTC.")
    private Optional<String> zone = Optional.empty();

    @Option(names = "--keep", paramLabel = "N", description = "Daily backups that each broker keeps. Initially 7.")
    private Optional<String> keep = Optional.empty();

    @Option(names = "--off", description = "Turn backups off, and remove their settings. Existing backups stay.")
    private boolean isOff;

    @Override
    public OutputFormat defaultFormat() {
        return OutputFormat.TABLE;
    }

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        if (isOff) {
            return turnOff(broker, printer);
        }
        BrokerBackups backups = new BrokerBackups(this, broker, printer);
        Optional<String> passphrase = passphraseFile.map(PassphraseOption::text);
        Map<String, Boolean> isSet = served(broker);
        if (passphrase.isEmpty()
                && !isSet.getOrDefault(BackupSection.PASSPHRASE.name(), false)
                && surroundings().terminal().isInteractive()) {
            passphrase = Optional.of(askForPassphrase());
        }
        List<SiteConfigValue> changes = Stream.of(
                        value(BackupSection.PASSPHRASE, passphrase),
                        value(BackupSection.TIME, time),
                        value(BackupSection.TIME_ZONE, zone),
                        value(BackupSection.KEEP, keep))
                .filter(value -> value.getValuesCount() > 0)
                .collect(Collectors.toCollection(ArrayList::new));
        if (isSet.getOrDefault(BackupSection.ENABLED.name(), false)) {
            changes.add(value(BackupSection.ENABLED, Optional.empty()));
        }
        if (!changes.isEmpty()) {
            update(broker, changes);
        }
        if (isDryRun()) {
            backups.print(backups.status());
        } else {
            backups.take(true);
        }
        printer.summary(ChangeVerb.SET, "the backup schedule");
        if (passphrase.isPresent() && !isDryRun() && printer.isForPeople()) {
            printNote("Keep a copy of the passphrase outside the site: a restore needs it.");
        }
        return ExitCode.DONE;
    }

    private ExitCode turnOff(BrokerClient broker, Printer printer) {
        if (Stream.of(passphraseFile, time, zone, keep).anyMatch(Optional::isPresent)) {
            throw new ParameterException(spec().commandLine(), "--off cannot be combined with a schedule's options");
        }
        // A broker of 1.0.0 does not know the switch, and stops when the passphrase is gone.
        Set<String> known = served(broker).keySet();
        List<SiteConfigValue> off = BackupSection.SECTION.keys().stream()
                .filter(key -> known.contains(key.name()))
                .map(key -> value(key, key.equals(BackupSection.ENABLED) ? Optional.of("false") : Optional.empty()))
                .toList();
        printer.removed(update(broker, off), BackupSection.SECTION.id());
        printer.summary(ChangeVerb.REMOVE, "the backup schedule");
        return ExitCode.DONE;
    }

    /** Returns the keys that the broker knows, each with whether it is set. */
    private static Map<String, Boolean> served(BrokerClient broker) {
        return ServedConfig.read(broker).settings().stream()
                .collect(Collectors.toMap(SiteConfigSetting::getKey, SiteConfigSetting::getIsSet));
    }

    /** Asks twice, since a typing error would show only when the site is lost. */
    private String askForPassphrase() {
        Terminal terminal = surroundings().terminal();
        Optional<String> first = terminal.asksForSecret("Passphrase for the backups (at least 16 characters):");
        if (first.isEmpty() || !first.equals(terminal.asksForSecret("Repeat the passphrase:"))) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    "the schedule was not changed",
                    first.isEmpty() ? "the passphrase is missing" : "the two passphrases differ",
                    "give " + PassphraseOption.NAME + ", or type it twice at a terminal");
        }
        return first.get();
    }

    private static SiteConfigValue value(ConfigKey<?> key, Optional<String> text) {
        return SiteConfigValue.newBuilder()
                .setKey(key.name())
                .addAllValues(text.stream().toList())
                .build();
    }

    private static UpdateSiteConfigResponse update(BrokerClient broker, List<SiteConfigValue> changes) {
        return broker.call(
                SiteConfigServiceGrpc.getUpdateSiteConfigMethod(),
                UpdateSiteConfigRequest.newBuilder().addAllChanges(changes).build());
    }
}
