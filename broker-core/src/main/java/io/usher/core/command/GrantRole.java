package io.usher.core.command;

import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;

/** Grants a role to an identity. Changes nothing when the identity has the role already. */
public record GrantRole(IdentityPattern identity, Role role) implements Command {}
