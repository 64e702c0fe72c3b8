package io.usher.core.model.pool;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import io.usher.core.model.LogPosition;
import io.usher.core.model.audit.Former;
import io.usher.core.model.power.Rollout;
import java.util.Optional;

/**
 * A set of interchangeable hosts with a common policy.
 *
 * @param description free text for people, at most 512 characters
 * @param changed position of the latest change of the settings; serves as the etag
 * @param seatCost estimated cost of a session on its hosts; empty before there is an estimate
 * @param versions of its template; empty if it never had one
 */
public record Pool(
        PoolId id,
        String description,
        PoolSettings settings,
        LogPosition changed,
        @AddedLater(level = 2) Optional<SeatCost> seatCost,
        @AddedLater(level = 6) Optional<Rollout> versions)
        implements Former {

    /** Longest description of any object in characters. */
    public static final int MAX_DESCRIPTION = 512;

    public Pool {
        requireDescription(description);
        versions = versions.filter(rollout -> !rollout.equals(Rollout.NONE));
    }

    /** A pool without an estimate of the cost of a session. */
    public Pool(PoolId id, String description, PoolSettings settings, LogPosition changed) {
        this(
                id,
                description,
                settings,
                changed,
                Optional.empty(),
                Optional.of(Rollout.NONE.towards(settings.powerPolicy().template())));
    }

    public Pool withSettings(String newDescription, PoolSettings newSettings, LogPosition position) {
        Rollout next = rollout().towards(newSettings.powerPolicy().template());
        return new Pool(id, newDescription, newSettings, position, seatCost, Optional.of(next));
    }

    /** An estimate does not change the etag. */
    public Pool with(SeatCost cost) {
        return new Pool(id, description, settings, changed, Optional.of(cost), versions);
    }

    /** The progress of a rollout does not change the etag. */
    public Pool with(Rollout rollout) {
        return new Pool(id, description, settings, changed, seatCost, Optional.of(rollout));
    }

    public Rollout rollout() {
        return versions.orElse(Rollout.NONE);
    }

    /** Throws {@link IllegalArgumentException} when the description is too long. */
    public static void requireDescription(String description) {
        Identifier.requireText("description", description, MAX_DESCRIPTION);
    }
}
