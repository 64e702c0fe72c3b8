package io.usher.core.model.security;

import io.usher.core.model.LogTime;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The credential of a program. Its certificates count only while their keys are listed here, so neither revocation nor
 * rotation has to remember the keys that are refused.
 *
 * @param lifetime of the current key, and by default of the next one
 * @param previous the keys that rotations have replaced, oldest first; each is accepted until its overlap ends
 */
public record ProgramCredential(
        CredentialId id, Role role, Duration lifetime, CredentialKey current, List<CredentialKey> previous) {

    private static final Duration MIN_LIFETIME = Duration.ofMinutes(1);
    private static final Duration MAX_LIFETIME = Duration.ofDays(1_095);
    private static final Duration MAX_OVERLAP = Duration.ofDays(30);

    public ProgramCredential {
        previous = List.copyOf(previous);
    }

    /** Refuses the roles that only enrolled machines may have. */
    public static Role requireRole(Role role) {
        if (role == Role.AGENT || role == Role.PORTAL) {
            throw new IllegalArgumentException("must not be agent or portal: hosts and portals join with a token");
        }
        return role;
    }

    /** Refuses a lifetime that is out of range. */
    public static Duration requireLifetime(Duration lifetime) {
        if (lifetime.compareTo(MIN_LIFETIME) < 0 || lifetime.compareTo(MAX_LIFETIME) > 0) {
            throw new IllegalArgumentException("must be from 1 minute to " + MAX_LIFETIME.toDays() + " days");
        }
        return lifetime;
    }

    /** Refuses an overlap that is out of range. */
    public static Duration requireOverlap(Duration overlap) {
        if (overlap.isNegative() || overlap.compareTo(MAX_OVERLAP) > 0) {
            throw new IllegalArgumentException("must be from 0 seconds to " + MAX_OVERLAP.toDays() + " days");
        }
        return overlap;
    }

    /** The keys that are accepted, oldest first. */
    public Stream<CredentialKey> validKeys(LogTime now) {
        return Stream.concat(previous.stream(), Stream.of(current)).filter(key -> key.isValid(now));
    }

    /** The credential after all other CAs were dropped: the keys that they certified expire. */
    public ProgramCredential certifiedOnlyBy(String authoritySha256, LogTime now) {
        UnaryOperator<CredentialKey> limit =
                key -> key.authoritySha256().equals(authoritySha256) ? key : key.expiringBy(now);
        return new ProgramCredential(
                id,
                role,
                lifetime,
                limit.apply(current),
                previous.stream().map(limit).toList());
    }
}
