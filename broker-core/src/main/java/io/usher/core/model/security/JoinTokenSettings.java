package io.usher.core.model.security;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Range;
import io.usher.core.model.pool.PoolId;
import java.util.List;
import java.util.Optional;

/**
 * Who may join with a token, and how often.
 *
 * @param pool of the hosts; for hosts only, and empty where each of them names its own
 * @param user the person; for people only
 * @param groups of the person, at most {@link #MAX_GROUPS}
 * @param maxUses how often it may be used, 0 for any number of times; once for a person
 * @param noPortal for gateways only: whether their certificates are not those of portals
 */
public record JoinTokenSettings(
        JoinPurpose purpose,
        Optional<PoolId> pool,
        Optional<UserName> user,
        List<GroupName> groups,
        int maxUses,
        @AddedLater(level = 4) boolean noPortal) {

    /** Maximum groups of a person. */
    public static final int MAX_GROUPS = 32;

    public JoinTokenSettings {
        groups = List.copyOf(groups);
        Range.require("number of groups", groups.size(), 0, MAX_GROUPS);
        Range.require("number of uses", maxUses, 0, Integer.MAX_VALUE);
        require(pool.isEmpty() || purpose == JoinPurpose.HOST, "a pool is allowed only in host tokens");
        require(user.isPresent() == (purpose == JoinPurpose.USER), "only user tokens name a user, and they must");
        require(groups.isEmpty() || purpose == JoinPurpose.USER, "groups are allowed only in user tokens");
        require(maxUses == 1 || purpose != JoinPurpose.USER, "a user token can be used only once");
        require(!noPortal || purpose == JoinPurpose.GATEWAY, "only gateway tokens can exclude a portal");
    }

    /** Settings that do not exclude a portal. */
    public JoinTokenSettings(
            JoinPurpose purpose, Optional<PoolId> pool, Optional<UserName> user, List<GroupName> groups, int maxUses) {
        this(purpose, pool, user, groups, maxUses, false);
    }

    private static void require(boolean isTrue, String rule) {
        if (!isTrue) {
            throw new IllegalArgumentException(rule);
        }
    }
}
