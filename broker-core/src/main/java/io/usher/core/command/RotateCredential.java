package io.usher.core.command;

import io.usher.core.model.security.CredentialId;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.ProgramCredential;
import java.time.Duration;
import java.util.Optional;

/**
 * Gives a credential a new key.
 *
 * @param lifetime of the new key; empty for that of the current one
 * @param overlap how long the earlier keys are still accepted at most
 */
public record RotateCredential(
        CredentialId id, Optional<Duration> lifetime, Duration overlap, String keySha256, String authoritySha256)
        implements Command {

    public RotateCredential {
        lifetime.ifPresent(ProgramCredential::requireLifetime);
        ProgramCredential.requireOverlap(overlap);
        JoinToken.requireHash(keySha256);
        JoinToken.requireHash(authoritySha256);
    }
}
