package io.usher.node.acme;

import com.google.common.base.Ascii;
import io.usher.node.config.AcmeSettings;
import io.usher.node.pki.PemFiles;
import io.usher.node.tls.PortalFiles;
import io.usher.node.tls.ServerCertificate;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.Properties;

/**
 * What a gateway keeps about its ACME orders. It is on disk, so that a restart does not use up the CA's rate limits,
 * and so that the setup commands can report it.
 */
public record AcmeState(PortalFiles files, AcmeSettings settings) {

    private static final int MAX_PROBLEM = 1_000;

    /**
     * The latest order has failed.
     *
     * @param count failures in a row
     * @param retry when to order again
     * @param problem for people; may quote the CA, so it is cut to one short line
     */
    public record Failure(int count, Instant time, Instant retry, String problem) {
        public Failure {
            problem = Ascii.truncate(problem.replaceAll("[\\p{Cc}\\p{Cf}]+", " "), MAX_PROBLEM, "...");
        }
    }

    /** Returns the certificate, if there is one for these names from this CA. */
    public Optional<ServerCertificate> certificate() throws IOException {
        return new String(read(files.acme()), StandardCharsets.UTF_8).startsWith(heading())
                ? ServerCertificate.find(files.acme())
                : Optional.empty();
    }

    public void save(ServerCertificate issued) throws IOException {
        PemFiles.replaceSecret(files.acme(), heading() + issued.pem());
    }

    private String heading() {
        return "# Ordered for " + settings.order() + "\n";
    }

    /** Returns the failure of the latest order, if that was for these names from this CA. */
    public Optional<Failure> failure() throws IOException {
        Properties saved = new Properties();
        try {
            saved.load(new ByteArrayInputStream(read(files.acmeFailure())));
            return settings.order().equals(saved.getProperty("order"))
                    ? Optional.of(new Failure(
                            Integer.parseInt(saved.getProperty("count", "")),
                            Instant.parse(saved.getProperty("time", "")),
                            Instant.parse(saved.getProperty("retry", "")),
                            saved.getProperty("problem", "")))
                    : Optional.empty();
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IOException(files.acmeFailure() + " is damaged; delete it", e);
        }
    }

    public void save(Failure failure) throws IOException {
        Properties saved = new Properties();
        saved.setProperty("order", settings.order());
        saved.setProperty("count", Integer.toString(failure.count()));
        saved.setProperty("time", failure.time().toString());
        saved.setProperty("retry", failure.retry().toString());
        saved.setProperty("problem", failure.problem());
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        saved.store(text, "Delete this file to have the gateway order again at once.");
        PemFiles.replace(files.acmeFailure(), text.toString(StandardCharsets.US_ASCII));
    }

    /** Ends the back-off: a running gateway orders within seconds if a certificate is due. */
    public void forgetFailure() throws IOException {
        Files.deleteIfExists(files.acmeFailure());
    }

    /** Root reads these files too, in a directory that the gateway can write. */
    private static byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            return in.readNBytes(ServerCertificate.MAX_FILE_BYTES);
        } catch (NoSuchFileException e) {
            return new byte[0];
        }
    }
}
