package io.usher.node.cli.site;

import io.usher.client.CallFailedException;
import io.usher.node.cli.CertificateAdvice;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FailureText;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.SettingsChangeTable;
import io.usher.node.cli.settings.BatchOptions;
import io.usher.node.cli.settings.ChangeRun;
import io.usher.node.cli.settings.PlannedChange;
import io.usher.node.cli.settings.SettingsPlan;
import io.usher.node.cli.settings.SettingsSource;
import io.usher.node.config.Address;
import io.usher.proto.v1.SettingsChange;
import io.usher.proto.v1.SettingsChange.Change;
import io.usher.proto.v1.SettingsCopy;
import io.usher.proto.v1.SettingsExport;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Exports and copies the settings of a site. */
final class SettingsCommand {

    private SettingsCommand() {}

    /** Writes the settings of a site. */
    @Command(
            name = "export-settings",
            description = {
                "Print the settings of the site as JSON, or as YAML with -o yaml, for 'usher site copy-settings"
                        + " --from-file'.",
                Export.LEFT_OUT
            },
            footer = "  usher site export-settings > head-office.json")
    static final class Export extends ClientCommand {

        static final String LEFT_OUT =
                "Not included: secrets, keys, credentials, brokers, hosts, bindings, and the site's display name,"
                        + " address, portal name and certificate.";

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            printer.message(SettingsSource.portable(SettingsSource.read(broker)));
            printNote(LEFT_OUT);
            return ExitCode.DONE;
        }
    }

    /** Copies the settings of another site. */
    @Command(
            name = "copy-settings",
            description = {
                "Copy the settings of another site to this one: folders, pools, resources, rules, schedules,"
                        + " notification rules, roles, security settings, and the settings of the site itself except"
                        + " its display name. Nothing is deleted, no role is revoked, and no security setting is"
                        + " weakened; hosts, sessions, bindings, brokers and keys stay as they are.",
                "Objects of the same name are replaced, unless they change meanwhile. The site checks all changes"
                        + " first; if it refuses one, nothing is changed. If the copy still stops half-way, the"
                        + " command shows what was done; run it again for the rest.",
                "The branding and the configuration are copied too, except secrets and the portal's name and"
                        + " certificate. Configuration that needs a secret which this site lacks is left out.",
                "The other site gets the same client certificate; use --from-file if it needs another one."
            },
            footer = {
                "  usher site copy-settings --from 127.0.0.1:7500 --dry-run",
                "  usher site copy-settings --site branch --from 127.0.0.1:7400 --from-site head-office",
                "  usher site copy-settings --from-file head-office.json"
            })
    static final class Copy extends ChangeCommand {
        /** The usual advice for these errors names --site, but here that is the site that receives the settings. */
        private static final Set<String> WRONG_SITE = Set.of("SITE_NOT_NAMED", "SITE_NOT_SERVED");

        @Option(
                names = "--from",
                paramLabel = "HOST:PORT,...",
                split = ",",
                hideParamSyntax = true,
                converter = ConnectionOptions.AddressConverter.class,
                description = "Brokers of the other site.")
        private List<Address> from = List.of();

        @Option(
                names = "--from-site",
                paramLabel = "ID",
                converter = ConnectionOptions.SiteConverter.class,
                description = "Id of the other site. Required if its brokers serve several sites.")
        private Optional<String> fromSite = Optional.empty();

        @Option(names = "--from-file", paramLabel = "FILE", description = "What 'usher site export-settings' printed.")
        private Optional<Path> file = Optional.empty();

        @Mixin
        private BatchOptions batch;

        @Override
        public OutputFormat defaultFormat() {
            return OutputFormat.TABLE;
        }

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            if (from.isEmpty() == file.isEmpty()) {
                throw new ParameterException(spec().commandLine(), "give either --from or --from-file");
            }
            if (fromSite.isPresent() && from.isEmpty()) {
                throw new ParameterException(spec().commandLine(), "--from-site needs --from");
            }
            SettingsExport source = file.map(Copy::parse).orElseGet(this::ask);
            List<PlannedChange> plan = SettingsPlan.toCopy(source, broker, now());
            requireNoConflict(plan, printer);
            ChangeRun.Outcome outcome = ChangeRun.of(plan, broker, requestId(), batch.sender(this, broker, printer));
            print(outcome.changes(), printer);
            outcome.requireDone("cannot copy the settings");
            outcome.summarize(printer, ChangeVerb.COPY);
            return ExitCode.DONE;
        }

        private SettingsExport ask() {
            try (BrokerClient other = connectTo(new ConnectionOptions.Asked(from, fromSite))) {
                return SettingsSource.read(other);
            } catch (CallFailedException e) {
                Optional<String> reason = e.details().decisive().reason();
                if (reason.filter(WRONG_SITE::contains).isPresent()) {
                    throw unread(e, "specify one of those with --from-site");
                }
                boolean isSilent = reason.isEmpty() && ExitCode.of(e.details()) == ExitCode.UNAVAILABLE;
                throw isSilent
                        ? unread(
                                e,
                                CertificateAdvice.about(e.details().failures())
                                        .orElse("check that a broker of that site is running there, or specify"
                                                + " others with --from"))
                        : e;
            }
        }

        private static CommandFailedException unread(CallFailedException failure, String toDo) {
            return new CommandFailedException(
                    ExitCode.of(failure.details()),
                    "cannot read the settings of the other site",
                    FailureText.why(failure.details()),
                    toDo);
        }

        private static SettingsExport parse(Path file) {
            SettingsExport.Builder settings = SettingsExport.newBuilder();
            try {
                MessageFile.read(file).mergeInto(settings);
            } catch (FileSystemException e) {
                throw CommandFailedException.unusableFile(
                        file, e, "specify a file that 'usher site export-settings' wrote");
            } catch (IOException e) {
                throw CommandFailedException.unusableFile(
                        file, e, "correct it, or write it with 'usher site export-settings' of the same version");
            }
            if (!settings.hasSite()) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "cannot use " + file,
                        "it contains no settings of a site",
                        "write it with 'usher site export-settings'");
            }
            // The site always has this name, so a file may omit it.
            settings.getSiteBuilder().setName("site");
            return settings.build();
        }

        private void requireNoConflict(List<PlannedChange> plan, Printer printer) {
            if (plan.stream().anyMatch(step -> step.change().getChange() == Change.CHANGE_CONFLICT)) {
                print(plan.stream().map(PlannedChange::change).toList(), printer);
                throw new CommandFailedException(
                        ExitCode.CONFLICT,
                        "nothing was copied",
                        "objects of the same name conflict, see above",
                        "delete or rename one of the two");
            }
        }

        private static void print(List<SettingsChange> changes, Printer printer) {
            SettingsCopy all = SettingsCopy.newBuilder().addAllChanges(changes).build();
            printer.list(all, changes, SettingsChangeTable.view());
        }
    }
}
