package io.usher.node.cli.client;

import com.google.common.primitives.Longs;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Renewal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Keeps the time of a certificate's renewal in a file beside it, so that commands need not start the JDK's cryptography
 * to parse the certificate. The file also has a hash of the certificate, and is written anew when that changes.
 */
final class RenewalReminder {
    /** A day less than the lifetime of a person's certificate. */
    private static final Duration SHORTENED = Duration.ofDays(29);

    private final Path certificate;
    private final Path file;

    RenewalReminder(Path certificate) {
        this.certificate = certificate;
        this.file = certificate.resolveSibling("renewal");
    }

    /** Whether the certificate should be renewed; also when that cannot be found out, so that the renewal says why. */
    boolean isDue(Instant now) {
        try {
            String hash = Integer.toHexString(Arrays.hashCode(Files.readAllBytes(certificate))) + " ";
            Optional<Long> noted = noted(hash);
            return now.getEpochSecond() >= (noted.isPresent() ? noted.get() : note(hash));
        } catch (IOException e) {
            LoggerFactory.getLogger(RenewalReminder.class).debug("cannot keep {}", file, e);
            return true;
        }
    }

    /** After a renewal: the end of a certificate that the site has cut short, or has not renewed. */
    Optional<Instant> earlyEnd(Instant now) {
        try {
            return Optional.of(end()).filter(now.plus(SHORTENED)::isAfter);
        } catch (IOException e) {
            // The renewal has reported it.
            LoggerFactory.getLogger(RenewalReminder.class).debug("cannot read {}", certificate, e);
            return Optional.empty();
        }
    }

    /** When the certificate expired; empty if it has not. */
    Optional<Instant> expiry(Instant now) {
        return isDue(now) ? earlyEnd(now).filter(now::isAfter) : Optional.empty();
    }

    private Instant end() throws IOException {
        return PemFiles.readCertificates(certificate).get(0).getNotAfter().toInstant();
    }

    /** Empty also for a line that another command is still writing. */
    private Optional<Long> noted(String hash) throws IOException {
        String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        return text.startsWith(hash) && text.endsWith("\n")
                ? Optional.ofNullable(
                                Longs.tryParse(text.substring(hash.length()).strip()))
                        .filter(second -> second < Instant.MAX.getEpochSecond())
                : Optional.empty();
    }

    private long note(String hash) throws IOException {
        // A certificate that is never renewed is looked at when it has expired.
        long second = Math.min(Renewal.dueTime(certificate).getEpochSecond(), end().getEpochSecond());
        Files.writeString(file, hash + second + "\n");
        return second;
    }
}
