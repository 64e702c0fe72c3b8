package io.usher.core.command;

import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;

/** Revokes a role from an identity. Refused for the last administrator of the table. */
public record RevokeRole(IdentityPattern identity, Role role) implements Command {}
