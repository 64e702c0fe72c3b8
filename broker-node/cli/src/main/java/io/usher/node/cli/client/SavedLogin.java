package io.usher.node.cli.client;

import io.usher.node.config.Address;
import io.usher.node.enrollment.CertificateRenewal;
import io.usher.node.enrollment.RotationFollower;
import io.usher.node.files.AtomicFile;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * What 'usher login' keeps for one site in a directory of the user: the brokers' addresses, their CA, and the user's
 * own certificate.
 *
 * @param servers brokers of the site; at least one
 * @param directory holds the files; named after the site
 */
public record SavedLogin(List<Address> servers, Path directory) {

    public static final String AUTHORITY = "ca.crt";
    public static final String CERTIFICATE = "client.crt";
    public static final String KEY = "client.key";

    /** The directory for a site whose id the user does not know; no id has this character. */
    private static final String UNNAMED = "_";

    private static final String SERVERS = "servers";
    /** Names the directory of the latest login. */
    private static final String CURRENT = "current";

    public SavedLogin {
        servers = List.copyOf(servers);
    }

    /**
     * Returns the login at a site.
     *
     * @param site its id; empty for the latest login
     */
    public static Optional<SavedLogin> find(Map<String, String> environment, Optional<String> site) {
        return folder(environment).flatMap(folder -> {
            try {
                Optional<String> name = site.isPresent() ? site : text(folder.resolve(CURRENT));
                return name.isPresent() ? read(folder.resolve(name.get())) : Optional.empty();
            } catch (IOException | IllegalArgumentException e) {
                throw new UncheckedIOException(new IOException(
                        "cannot read the login in " + folder + ": " + e.getMessage() + "; sign in again", e));
            }
        });
    }

    private static Optional<SavedLogin> read(Path directory) throws IOException {
        List<Address> servers = text(directory.resolve(SERVERS)).stream()
                .flatMap(String::lines)
                .map(Address::parse)
                .toList();
        return servers.isEmpty() ? Optional.empty() : Optional.of(new SavedLogin(servers, directory));
    }

    private static Optional<String> text(Path file) throws IOException {
        return Files.isRegularFile(file)
                ? Optional.of(Files.readString(file).strip()).filter(text -> !text.isEmpty())
                : Optional.empty();
    }

    /** Where logins are kept, as freedesktop.org has it; empty for a process without a home directory. */
    private static Optional<Path> folder(Map<String, String> environment) {
        return directory(environment, "XDG_CONFIG_HOME")
                .or(() -> directory(environment, "HOME").map(home -> home.resolve(".config")))
                .map(config -> config.resolve("usher"));
    }

    private static Optional<Path> directory(Map<String, String> environment, String variable) {
        return Optional.ofNullable(environment.get(variable))
                .filter(text -> text.startsWith("/"))
                .map(Path::of);
    }

    /**
     * Returns a new, empty directory for a login. The files of the login before stay until {@link #use}.
     *
     * @param site id of the site; empty where the user does not know it
     * @throws IOException when it cannot be created
     */
    public static Path prepare(Map<String, String> environment, Optional<String> site) throws IOException {
        Path folder =
                folder(environment).orElseThrow(() -> new IOException("there is no home directory: HOME is not set"));
        Path fresh = folder.resolve(site.orElse(UNNAMED) + ".new");
        delete(fresh);
        PemFiles.makeDirectory(fresh);
        return fresh;
    }

    /** Makes this the login that commands use, instead of the one before at the same site. */
    public SavedLogin use() throws IOException {
        saveServers(servers);
        String name = directory.getFileName().toString().replaceFirst("\\.new$", "");
        Path place = directory.resolveSibling(name);
        if (!place.equals(directory)) {
            delete(place);
            Files.move(directory, place);
        }
        Files.writeString(place.resolveSibling(CURRENT), name + "\n");
        return new SavedLogin(servers, place);
    }

    /** Replaces the file as a whole: other commands read and write it meanwhile. */
    void saveServers(List<Address> next) throws IOException {
        List<String> lines = next.stream().map(Address::toString).toList();
        String suffix = "." + ProcessHandle.current().pid();
        Path file = directory.resolve(SERVERS);
        AtomicFile.replace(file, suffix, draft -> AtomicFile.keepAccess(file, Files.write(draft, lines)));
    }

    Instant serversSaved() throws IOException {
        return Files.getLastModifiedTime(directory.resolve(SERVERS)).toInstant();
    }

    /** Removes the certificate and the key, and everything else of this login. */
    public void forget() throws IOException {
        delete(directory);
        Path current = directory.resolveSibling(CURRENT);
        if (text(current).filter(directory.getFileName().toString()::equals).isPresent()) {
            Files.delete(current);
        }
    }

    private static void delete(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (var files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }

    /** Id of the site; empty where the user does not know it. */
    public Optional<String> site() {
        return Optional.of(directory.getFileName().toString()).filter(name -> !name.equals(UNNAMED));
    }

    /**
     * Renews the user's certificate when it is time, so that a user who runs a command every week stays signed in for
     * as long as the site allows.
     */
    public void renewCertificate() {
        if (certificate().isEmpty() || key().isEmpty()) {
            return;
        }
        RenewalReminder reminder = new RenewalReminder(directory.resolve(CERTIFICATE));
        if (reminder.isDue(Instant.now()) && expiry().isEmpty()) {
            new CertificateRenewal(directory, servers, site()).tryOnce();
            reminder.earlyEnd(Instant.now())
                    .ifPresent(end -> LoggerFactory.getLogger(SavedLogin.class)
                            .warn(
                                    "your login is valid until {}; to extend it, run 'usher login' with a new token",
                                    end));
        }
    }

    /** When the user's certificate expired; empty if there is none, or it has not. */
    public Optional<Instant> expiry() {
        return certificate().flatMap(file -> new RenewalReminder(file).expiry(Instant.now()));
    }

    /** Takes over the site's new CA, and renews the user's certificate from it, if the site asks for that. */
    public void followRotation(BrokerClient broker) {
        if (authority().isPresent()) {
            new RotationFollower(new TlsDirectory(directory), broker::call).tryOnce();
        }
    }

    /** The CA of the brokers' certificates; empty for the JDK's default trust store. */
    public Optional<Path> authority() {
        return present(AUTHORITY);
    }

    /** The user's certificate; empty where the user shows a token. */
    public Optional<Path> certificate() {
        return present(CERTIFICATE);
    }

    /** The key of the certificate. */
    public Optional<Path> key() {
        return present(KEY);
    }

    private Optional<Path> present(String name) {
        return Optional.of(directory.resolve(name)).filter(Files::isRegularFile);
    }
}
