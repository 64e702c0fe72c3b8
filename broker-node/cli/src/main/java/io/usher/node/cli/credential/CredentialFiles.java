package io.usher.node.cli.credential;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.ProgramCertificate;
import io.usher.node.pki.Succession;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.CredentialBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

/** The directory with the files of a credential. For one command. */
final class CredentialFiles {

    private final TlsDirectory files;
    private final Path pendingKey;
    private final boolean isNewDirectory;
    private final boolean isRetry;

    CredentialFiles(Path directory) {
        files = new TlsDirectory(directory);
        pendingKey = directory.resolve("client.key.pending");
        isNewDirectory = !Files.exists(directory);
        isRetry = Files.exists(pendingKey);
    }

    /** Logins, agents and brokers have files of the same names. */
    void requireUnused() {
        for (Path file : List.of(files.clientKey(), files.clientCertificate(), files.authority())) {
            if (Files.exists(file)) {
                throw new CommandFailedException(
                        ExitCode.CONFLICT,
                        "nothing was changed",
                        file + " exists and would be overwritten",
                        "specify another directory with --out");
            }
        }
    }

    /** Whether the directory has earlier files of a credential. */
    boolean belongTo(Supplier<String> site, String credential) throws IOException {
        if (!Files.exists(files.clientCertificate()) || !Files.exists(files.authority())) {
            return false;
        }
        return Succession.isOfSite(first(files.authority()), site.get())
                && ProgramCertificate.of(first(files.clientCertificate()))
                        .filter(found -> found.credential().equals(credential))
                        .isPresent();
    }

    private static X509Certificate first(Path file) throws IOException {
        return PemFiles.readCertificates(file).get(0);
    }

    /** Saves a new key before the site is asked, so that an unusable directory changes nothing there. */
    KeyPair prepareKey() throws IOException {
        if (Files.isRegularFile(files.path())) {
            throw new IOException("it is not a directory");
        }
        PemFiles.makeDirectory(files.path());
        return OwnKeys.in(pendingKey);
    }

    /** Undoes {@link #prepareKey}. The key of an earlier attempt stays, since the site may have recorded it. */
    void discardKey() throws IOException {
        if (!isRetry) {
            Files.delete(pendingKey);
        }
        if (isNewDirectory) {
            Files.delete(files.path());
        }
    }

    void install(CredentialBundle bundle) throws IOException {
        PemFiles.replace(files.authority(), bundle.getAuthority());
        PemFiles.replace(files.clientCertificate(), bundle.getCertificate());
        PemFiles.replaceSecret(
                files.clientKey(), PemFiles.text(OwnKeys.in(pendingKey).getPrivate()));
        Files.delete(pendingKey);
    }
}
