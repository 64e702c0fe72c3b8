package io.usher.node.api.enrollment;

import io.usher.core.command.Answer.CertificatePermitted;
import io.usher.core.command.Reply;
import io.usher.node.pki.Authority.Dates;
import io.usher.node.pki.Holder;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.SiteAuthority.Issued;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.PublicKey;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The times with which a certificate may be issued. Its time of issue comes from the log, so that a revocation that is
 * committed later covers it, whatever the clocks show and however long this broker takes to sign it.
 */
record Permit(Dates dates) {

    /** If log time is behind by more, it is log time that is wrong rather than the clock. */
    private static final Duration MOST_BACKDATED = Duration.ofDays(7);

    /** Returns the permit in the reply to an accepted enrollment or renewal. */
    static Permit of(Reply reply, Clock clock) {
        Instant now = clock.instant();
        CertificatePermitted permitted = (CertificatePermitted) reply;
        Instant issued = Instant.ofEpochMilli(permitted.issued().epochMillis());
        // Valid from the earlier of the two, so that it works at once whichever of them is ahead.
        Instant from = Collections.max(List.of(Collections.min(List.of(issued, now)), now.minus(MOST_BACKDATED)));
        Instant latestEnd = permitted
                .latestEnd()
                .map(end -> Instant.ofEpochMilli(end.epochMillis()))
                .orElse(Instant.MAX);
        return new Permit(new Dates(from, latestEnd, Optional.of(issued)));
    }

    Issued issue(SiteAuthority authority, PublicKey key, Holder holder, Purpose purpose) {
        try {
            return authority.certify(key, holder, purpose, dates);
        } catch (IOException e) {
            throw new UncheckedIOException("the CA files cannot be read", e);
        }
    }
}
