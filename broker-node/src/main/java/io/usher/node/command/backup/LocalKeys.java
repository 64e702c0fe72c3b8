package io.usher.node.command.backup;

import io.usher.node.accessrecord.RecordCopy;
import io.usher.node.backup.BackupArchive;
import io.usher.node.backup.SavedMachine;
import io.usher.node.backup.SiteFiles;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.broker.config.ServerConfiguration;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.command.setup.MachineFolders;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.config.Address;
import io.usher.node.config.option.Configuration;
import io.usher.node.config.option.ConfigurationException;
import io.usher.node.config.option.Loaded;
import io.usher.node.config.option.Sources;
import io.usher.node.gateway.config.GatewayConfiguration;
import io.usher.node.pki.Passphrase;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.siteconfig.section.BackupSection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The site's keys on this machine, for a backup. They are read from the disk and never sent by a broker, so that a
 * backup gives them to nobody who does not have them already.
 */
public final class LocalKeys {

    private final MachineFolders folders;
    private final ServerConfig broker;
    private final Passphrase passphrase;

    private LocalKeys(MachineFolders folders, ServerConfig broker, Passphrase passphrase) {
        this.folders = folders;
        this.broker = broker;
        this.passphrase = passphrase;
    }

    static LocalKeys of(MachineFolders folders, Passphrase passphrase) {
        if (passphrase.length() < BackupSection.SHORTEST_PASSPHRASE) {
            throw refused(
                    ExitCode.USAGE,
                    "the passphrase has fewer than " + BackupSection.SHORTEST_PASSPHRASE + " characters",
                    "use a longer one, such as the output of 'head -c 24 /dev/urandom | base64'");
        }
        TlsDirectory tls = new TlsDirectory(folders.certificates(Service.BROKER));
        if (!Files.isReadable(tls.authorityKey()) || !Files.exists(folders.configuration(Service.BROKER))) {
            throw refused(
                    ExitCode.NOT_PERMITTED,
                    "they are only on brokers, and this user cannot read " + tls.authorityKey() + " or "
                            + folders.configuration(Service.BROKER),
                    "run the command as root on a broker, or without " + PassphraseOption.NAME);
        }
        ServerConfig broker =
                load(new ServerConfiguration(), folders, Service.BROKER).config();
        if (!broker.security().tlsDirectory().equals(Optional.of(tls.path()))
                || !broker.storage().directory().equals(folders.storage())) {
            throw refused(
                    ExitCode.CONFLICT,
                    "the broker does not use " + tls.path() + " and " + folders.storage(),
                    "make these links to its directories and configure them, or back up the keys separately");
        }
        return new LocalKeys(folders, broker, passphrase);
    }

    private static <C> Loaded<C> load(Configuration<C> kind, MachineFolders folders, Service service) {
        return kind.load(new Sources(Optional.of(folders.configuration(service)), Map.of(), Map.of()));
    }

    /** Where root reaches the broker that has these keys. */
    public Optional<Address> socket() {
        return broker.api().socket().map(Address::of);
    }

    /**
     * Reads and encrypts the keys. Call it after taking the state, which may need a key that has just been created.
     *
     * @param site id of the site that the state is of
     */
    public byte[] encryptFor(BackupArchive state, String site) throws IOException {
        if (!site.equals(broker.siteId())) {
            throw refused(
                    ExitCode.CONFLICT,
                    "the state is of site " + site + ", but this machine is a broker of site " + broker.siteId(),
                    "run the command without --server and --site");
        }
        return read().encrypt(state, passphrase, Passphrase.ITERATIONS);
    }

    /** Returns the access record of the broker that has these keys. */
    public RecordCopy record() {
        return BackupArchive.recordIn(folders.storage());
    }

    SavedMachine read() {
        try {
            if (SiteAuthority.in(new TlsDirectory(folders.certificates(Service.BROKER)))
                    .isEmpty()) {
                throw new IOException("this broker does not have all keys of the site's CA");
            }
            return new SavedMachine(
                    broker.brokerId(),
                    broker.api().listen(),
                    broker.api().advertise(),
                    new SiteFiles(folders.root()).read());
        } catch (IOException e) {
            throw refused(ExitCode.FAILED, FileFailureText.of(e), "correct this, and run the command again as root");
        }
    }

    /** Says what a restore of this machine would lack. */
    public List<String> warnings() {
        Stream<String> ofGateway = Files.exists(folders.configuration(Service.GATEWAY))
                ? warnings(new GatewayConfiguration(), Service.GATEWAY)
                : Stream.empty();
        return Stream.concat(warnings(new ServerConfiguration(), Service.BROKER), ofGateway)
                .toList();
    }

    private Stream<String> warnings(Configuration<?> kind, Service service) {
        SiteFiles saved = new SiteFiles(folders.root());
        try {
            return load(kind, folders, service).settings().all().stream()
                    .flatMap(setting -> setting.value().stream())
                    .filter(Path.class::isInstance)
                    .map(Path.class::cast)
                    .filter(file -> Files.isRegularFile(file)
                            && saved.directories().stream().noneMatch(file.normalize()::startsWith))
                    .map(file -> folders.configuration(service) + " names " + file + ", which is not in the backup;"
                            + " to include it, put it or a link to it into " + saved.configuration()
                            + " and name that");
        } catch (ConfigurationException e) {
            return Stream.of(folders.configuration(service) + " is in the backup, but has errors; 'usher config check'"
                    + " lists them");
        }
    }

    private static CommandFailedException refused(ExitCode exit, String why, String advice) {
        return new CommandFailedException(exit, "cannot back up the site's keys", why, advice);
    }
}
