package io.usher.core.command;

import io.usher.core.model.LogTime;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.JoinTokenSettings;
import java.util.Optional;

/**
 * Creates a join token.
 *
 * @param secretSha256 SHA-256 of its secret, in hexadecimal
 * @param ends expiry time; one day from now if empty
 */
public record CreateJoinToken(JoinTokenSettings settings, String secretSha256, Optional<LogTime> ends)
        implements Command {

    public CreateJoinToken {
        JoinToken.requireHash(secretSha256);
    }
}
