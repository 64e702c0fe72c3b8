package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.security.UserName;

/**
 * Records that a user's failed attempts are forgotten. The primary counts them outside the replicated state.
 *
 * @param newAccount whether to unlink the name from its account at a provider, so that another one may take it
 */
public record UnlockSignIn(
        UserName user, @AddedLater(level = 4) boolean newAccount) implements Command {}
