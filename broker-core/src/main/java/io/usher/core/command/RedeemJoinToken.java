package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import io.usher.core.model.LogPosition;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinToken;
import java.util.Optional;

/**
 * A machine or user joins the site with a token.
 *
 * @param secretSha256 SHA-256 of the secret that the caller presented, in hexadecimal
 * @param joiner id of the broker or host, or name of the gateway or person
 * @param pool of a host
 * @param keySha256 SHA-256 of its public key, in hexadecimal; without it no enrollment is recorded
 */
public record RedeemJoinToken(
        LogPosition id,
        String secretSha256,
        String joiner,
        Optional<PoolId> pool,
        @AddedLater(level = 4) Optional<String> keySha256)
        implements Command {

    public RedeemJoinToken {
        JoinToken.requireHash(secretSha256);
        Identifier.requireText("name of the joining machine or user", joiner, Enrollment.MAX_NAME);
        keySha256.ifPresent(JoinToken::requireHash);
    }
}
