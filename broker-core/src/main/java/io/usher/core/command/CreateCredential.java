package io.usher.core.command;

import io.usher.core.model.security.CredentialId;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.model.security.Role;
import java.time.Duration;

/**
 * Creates the credential of a program.
 *
 * @param keySha256 SHA-256 of the program's public key
 * @param authoritySha256 SHA-256 of the certificate of the CA that certifies the key
 */
public record CreateCredential(CredentialId id, Role role, Duration lifetime, String keySha256, String authoritySha256)
        implements Command {

    public CreateCredential {
        ProgramCredential.requireRole(role);
        ProgramCredential.requireLifetime(lifetime);
        JoinToken.requireHash(keySha256);
        JoinToken.requireHash(authoritySha256);
    }
}
