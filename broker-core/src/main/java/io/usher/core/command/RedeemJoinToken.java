package io.usher.core.command;

import io.usher.core.model.Identifier;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.JoinToken;
import java.util.Optional;

/**
 * A newcomer joins with a token.
 *
 * @param secretSha256 SHA-256 of the secret that the newcomer showed, in hexadecimal
 * @param joiner id of the broker or host, or name of the gateway or person
 * @param pool of a host
 */
public record RedeemJoinToken(LogPosition id, String secretSha256, String joiner, Optional<PoolId> pool)
        implements Command {

    private static final int MAX_NAME = 64;

    public RedeemJoinToken {
        JoinToken.requireHash(secretSha256);
        Identifier.requireText("name of a newcomer", joiner, MAX_NAME);
    }

    @Override
    public FeatureLevel needs() {
        return FeatureLevel.THIRD;
    }
}
