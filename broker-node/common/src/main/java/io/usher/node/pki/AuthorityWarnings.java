package io.usher.node.pki;

import io.usher.node.condition.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** What an administrator has to do about the site's own CAs. */
public final class AuthorityWarnings {

    /** A rotation needs certificates that are still valid, and time for everybody to renew. */
    private static final Duration AHEAD = Duration.ofDays(365);

    private AuthorityWarnings() {}

    /**
     * Returns the warning about the CAs in a broker's directory.
     *
     * @throws IOException when they cannot be read
     */
    public static Optional<Problem> of(TlsDirectory directory, Instant now) throws IOException {
        if (RotationFiles.isRotating(directory)) {
            return Optional.of(new Problem(
                    "the site's CA is being rotated", "'usher ca status' shows what the rotation waits for"));
        }
        for (Path file : List.of(directory.authority(), directory.brokersAuthority())) {
            Instant end = AuthorityBundle.read(file).own().get(0).getNotAfter().toInstant();
            if (end.isBefore(now.plus(AHEAD))) {
                return Optional.of(new Problem(
                        "the site's CA expires at " + end.truncatedTo(ChronoUnit.SECONDS)
                                + ", and the site stops working then",
                        "replace it before with 'usher ca rotate'"));
            }
        }
        return Optional.empty();
    }
}
