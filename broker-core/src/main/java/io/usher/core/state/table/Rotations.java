package io.usher.core.state.table;

import io.usher.core.model.authority.Rotation;
import java.util.Optional;

/** Queries on the rotation of the site's CAs. */
public interface Rotations {

    /** The latest rotation; it may be over. */
    Optional<Rotation> latest();

    /** The rotation that is not over yet. */
    default Optional<Rotation> inProgress() {
        return latest().filter(Rotation::isInProgress);
    }

    /** Whether the holder of a key has renewed. Known only while the rotation waits for renewals. */
    boolean hasRenewed(String keySha256);
}
