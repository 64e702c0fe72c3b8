package io.usher.core.model.security;

import io.usher.core.model.Identifier;
import io.usher.core.model.LogTime;
import io.usher.core.model.pool.PoolId;
import java.time.Duration;
import java.util.Optional;

/**
 * The holder of a certificate from the site's CA. A machine has one enrollment, a person one for each login.
 *
 * @param name id of the broker or host, or name of the gateway or person
 * @param keySha256 SHA-256 of the public key in DER, in hexadecimal; empty if only the pool of a host is known
 * @param pool of a host
 * @param enrolled when it joined, or when the site first saw its key
 * @param issued when its latest certificate was issued
 * @param removed whether the host was removed since it joined; it may have registered again
 */
public record Enrollment(
        JoinPurpose purpose,
        String name,
        Optional<String> keySha256,
        Optional<PoolId> pool,
        LogTime enrolled,
        LogTime issued,
        boolean removed) {

    /** The longest common name of a certificate. */
    public static final int MAX_NAME = 64;

    /** How long a person's certificates are renewed on a strict site. */
    private static final Duration LOGIN = Duration.ofDays(365);

    public Enrollment {
        Identifier.requireText("name of the machine or user", name, MAX_NAME);
        keySha256.ifPresent(JoinToken::requireHash);
    }

    public boolean hasKey(String sha256) {
        return keySha256.filter(sha256::equals).isPresent();
    }

    /** When the last certificate of this enrollment ends; empty if they are renewed without limit. */
    public Optional<LogTime> ends(SecuritySettings settings) {
        return settings.strict() && purpose == JoinPurpose.USER ? Optional.of(enrolled.plus(LOGIN)) : Optional.empty();
    }

    /** Whether all its certificates have expired. */
    public boolean isOver(LogTime now) {
        return revocation(issued).isOver(now);
    }

    /** The revocation of all certificates of its name up to a time. */
    public RevokedHolder revocation(LogTime until) {
        return RevokedHolder.of(purpose, name, until);
    }

    /** The login as if it had begun at a later time. */
    public Enrollment restarted(LogTime now) {
        return new Enrollment(purpose, name, keySha256, pool, now, issued, removed);
    }

    /** The enrollment of a host in a pool. */
    public Enrollment in(PoolId newPool, boolean isRemoved) {
        return new Enrollment(purpose, name, keySha256, Optional.of(newPool), enrolled, issued, isRemoved);
    }
}
