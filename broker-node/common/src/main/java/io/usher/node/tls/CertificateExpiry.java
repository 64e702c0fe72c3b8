package io.usher.node.tls;

import io.usher.node.condition.Problem;
import io.usher.node.pki.PemContents;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Warns of certificates that are about to expire. Expiry is easy to miss, since open connections continue, and only the
 * next one fails.
 */
public final class CertificateExpiry {

    private static final Duration AHEAD = Duration.ofDays(30);

    private CertificateExpiry() {}

    /**
     * Returns the warning, with what to do about it.
     *
     * @param files PEM, with certificates or CAs
     */
    public static List<Problem> warnings(Collection<Path> files, Instant now) {
        return files.stream()
                .distinct()
                .sorted()
                .flatMap(file -> warning(file, now).stream())
                .toList();
    }

    /**
     * Checks that no certificate of a file has expired.
     *
     * @throws IOException when one has, or cannot be read; says which
     */
    public static void requireValid(Path file, Instant now) throws IOException {
        try {
            Optional<Instant> ended = first(file).filter(end -> !end.isAfter(now));
            if (ended.isPresent()) {
                throw new IOException("a certificate in " + file + " expired at " + ended.get() + "; replace the file");
            }
        } catch (GeneralSecurityException e) {
            // The message names the file.
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Optional<Instant> first(Path file) throws IOException, GeneralSecurityException {
        return PemContents.read(file).certificates().stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Comparator.naturalOrder());
    }

    private static Optional<Problem> warning(Path file, Instant now) {
        try {
            return first(file)
                    .filter(end -> end.isBefore(now.plus(AHEAD)))
                    .map(end -> new Problem(
                            "a certificate in " + file + (end.isAfter(now) ? " expires at " : " expired at ") + end,
                            "replace the file, since connections fail with an expired certificate"));
        } catch (IOException | GeneralSecurityException e) {
            return Optional.of(new Problem("the certificates in " + file + " cannot be read: " + e.getMessage(), ""));
        }
    }
}
