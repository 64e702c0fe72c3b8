package io.usher.core.command;

import io.usher.core.model.security.CredentialId;

/** Deletes a credential with all its keys. */
public record RevokeCredential(CredentialId id) implements Command {}
