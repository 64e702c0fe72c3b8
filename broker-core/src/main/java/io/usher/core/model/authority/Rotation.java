package io.usher.core.model.authority;

import io.usher.core.model.LogTime;
import java.util.Optional;

/**
 * The latest rotation of the site's CAs.
 *
 * @param authorities empty until the primary has created them
 * @param since when the present phase began
 */
public record Rotation(RotationPhase phase, Optional<NewAuthorities> authorities, LogTime started, LogTime since) {

    public boolean isInProgress() {
        return phase != RotationPhase.DONE;
    }
}
