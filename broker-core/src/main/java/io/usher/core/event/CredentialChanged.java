package io.usher.core.event;

import io.usher.core.model.security.CredentialId;
import io.usher.core.model.security.ProgramCredential;
import java.util.Optional;

/**
 * The credential of a program was created, rotated or revoked.
 *
 * @param credential empty if it was revoked
 */
public record CredentialChanged(CredentialId id, Optional<ProgramCredential> credential)
        implements Event.CredentialEvent {

    /** The event for a credential that exists afterwards. */
    public static CredentialChanged to(ProgramCredential credential) {
        return new CredentialChanged(credential.id(), Optional.of(credential));
    }

    @Override
    public void accept(EventHandler handler) {
        handler.handle(this);
    }
}
