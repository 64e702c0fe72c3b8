package io.usher.node.command.backup;

import io.usher.node.backup.BackupArchive;
import io.usher.node.backup.SavedMachine;
import io.usher.node.backup.SiteFiles;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.setup.LocalBroker;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.MachineService;
import io.usher.node.command.setup.OwnGatewayCertificate;
import io.usher.node.command.setup.PresentConfiguration;
import io.usher.node.command.setup.SetupCommand;
import io.usher.node.command.setup.SetupPlan;
import io.usher.node.command.setup.SetupStep;
import io.usher.node.command.setup.StartService;
import io.usher.node.command.setup.WrittenConfiguration;
import io.usher.node.config.Address;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.offline.OfflineBackups;
import io.usher.node.offline.SiteBackup;
import io.usher.node.pki.RotationFiles;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Brings a site back on a bare machine. */
@Command(
        name = "restore",
        description = {
            "Restore a site on this machine from a backup that includes its keys.",
            "It sets up the CA, certificates, configuration, state and services of the broker on which the backup was"
                    + " saved. Hosts, gateways and logins reconnect if this machine has the address of one of the old"
                    + " brokers. Run it as root. If it fails or is interrupted, it is safe to run again."
        },
        footer = {
            "  usher site restore monday.backup",
            "  usher site restore monday.backup --passphrase-file passphrase --address 10.0.0.2"
        })
public final class SiteRestoreCommand extends SetupCommand {

    private static final int MAX_ATTEMPT = 1_000;

    @Parameters(paramLabel = "FILE", description = "The backup.")
    private Path file = Path.of("");

    @Mixin
    private PassphraseOption passphrase;

    @Option(
            names = "--address",
            paramLabel = "HOST",
            description = "DNS name or IP address at which other machines reach this one. Default: that of the broker"
                    + " on which the backup was saved.")
    private Optional<String> address = Optional.empty();

    @Option(
            names = "--attempt",
            paramLabel = "N",
            description = "Number of this restore, 1 to 1000. Each additional restore of the same backup needs a higher"
                    + " number, so that the restored sites cannot be mixed up. Default: 1.")
    private int attempt = 1;

    private final List<String> notes = new ArrayList<>();

    @Override
    protected SetupPlan plan() {
        checkOptions();
        folders().requireWritable();
        try {
            SiteBackup state = OfflineBackups.inspect(file);
            SavedMachine saved =
                    passphrase.open(new BackupArchive(file), surroundings().terminal());
            String host = address.orElse(saved.host());
            RestoredFiles files =
                    new RestoredFiles(folders(), saved, host, state.digest() + " " + attempt + " " + host);
            if (!files.isResumed()) {
                files.requireBare();
                requireNoOldBroker(state, saved);
                requireAddress(
                        saved.listen().isWildcard()
                                ? saved.listen()
                                : new Address(host, saved.listen().port()));
            }
            note(state, saved, host);
            return steps(files, saved, host);
        } catch (IOException e) {
            throw CommandFailedException.unusableFile(
                    file, e, "nothing was restored; copy the file again, or use another backup");
        }
    }

    private void checkOptions() {
        if (attempt < 1 || attempt > MAX_ATTEMPT) {
            throw new ParameterException(spec().commandLine(), "--attempt must be 1 to " + MAX_ATTEMPT);
        }
        if (address.filter(host -> !OptionTypes.isHost(host) || new Address(host, 1).isWildcard())
                .isPresent()) {
            throw new ParameterException(spec().commandLine(), "--address must be " + OptionTypes.HOST_FORM);
        }
    }

    /** The restored site would stop those brokers for good, and everything since the backup would be lost. */
    private void requireNoOldBroker(SiteBackup state, SavedMachine saved) throws IOException {
        Path authority = new TlsDirectory(folders().certificates(Service.BROKER)).authority();
        OldBrokers old = new OldBrokers(saved.filesBelow(folders().root(), authority).stream()
                .flatMap(found -> found.content().stream())
                .findFirst()
                .orElseThrow(() -> new IOException("it has no certificate of the site's CA"))
                .newInput());
        Optional<Address> running =
                old.anyRunning(state.brokers().stream().map(Address::parse).toList());
        if (running.isPresent()) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "nothing was restored",
                    "a broker of site " + state.site() + " still runs at " + running.get(),
                    "keep its newer data with 'usher site recover' there, or stop it to go back to the backup");
        }
    }

    private static void requireAddress(Address listen) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(listen.host(), listen.port()));
        } catch (IOException e) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "nothing was restored",
                    "this machine cannot listen on " + listen + " (" + e.getMessage() + ")",
                    "give it that address, so that hosts find it again, or name its own with --address");
        }
    }

    private SetupPlan steps(RestoredFiles files, SavedMachine saved, String host) {
        List<SetupStep> steps = new ArrayList<>(List.of(
                files,
                new RenewedCertificates(folders(), host, surroundings().clock().instant()),
                new RestoredState(folders(), file, saved, attempt),
                new StartService(service(Service.BROKER), "it is ready", new LocalBroker(folders())::missing)));
        if (has(saved, folders().configuration(Service.GATEWAY))) {
            Path keys = folders().certificates(Service.GATEWAY);
            // A broker cannot read them, so its scheduled backups lack them.
            if (!has(saved, keys)) {
                steps.add(new OwnGatewayCertificate(
                        folders(), saved.broker(), surroundings().clock().instant()));
                notes.add("The gateway has new keys. If browsers trusted its own CA, import "
                        + new TlsDirectory(keys).portalAuthority() + " again. If you used 'usher gateway"
                        + " install-certificate', repeat it.");
            }
            steps.add(new StartService(service(Service.GATEWAY), "it runs", this::missingGateway));
        }
        return new SetupPlan(steps);
    }

    private boolean has(SavedMachine saved, Path path) {
        return !saved.filesBelow(folders().root(), path).isEmpty();
    }

    private MachineService service(Service service) {
        return new MachineService(service, folders(), programs());
    }

    private Optional<String> missingGateway() {
        return PresentConfiguration.ofGateway(folders())
                .map(config -> config.portal().flatMap(portal -> StartService.notListening(portal.listen())))
                .orElse(Optional.of("its configuration has errors"));
    }

    private void note(SiteBackup state, SavedMachine saved, String host) {
        notes.add("Site " + state.site() + " is restored to " + state.time().truncatedTo(ChronoUnit.SECONDS) + ".");
        boolean isKnown = host.equals(saved.host())
                || state.brokers().stream()
                        .anyMatch(broker -> Address.parse(broker).host().equals(host));
        String known = String.join(", ", state.brokers());
        notes.add(
                isKnown
                        ? "Hosts reconnect by themselves; 'usher host list' shows them."
                        : "Hosts, gateways and logins do not know " + host + ": they look for the site at " + known
                                + ". Add the new address to 'brokers' in their configuration, and log in again.");
        notes.add("Later changes are lost. Revoke again the certificates, credentials and roles revoked since then.");
        notes.add("To add the other brokers, run 'usher token create broker' here and 'usher broker join' there.");
    }

    @Override
    protected void finish(PrintWriter out) {
        Path mark = new SiteFiles(folders().root()).unfinishedRestore();
        try {
            Files.deleteIfExists(mark);
        } catch (IOException e) {
            throw WrittenConfiguration.failed(mark, e);
        }
        out.println();
        notes.forEach(out::println);
        if (RotationFiles.isRotating(new TlsDirectory(folders().certificates(Service.BROKER)))) {
            out.println("The backup was saved during a CA rotation. Run 'usher ca rotate' before you add brokers.");
        }
    }
}
