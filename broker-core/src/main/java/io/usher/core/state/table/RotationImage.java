package io.usher.core.state.table;

import io.usher.core.model.authority.RenewedKey;
import io.usher.core.model.authority.Rotation;
import java.util.List;
import java.util.Optional;

/**
 * The latest rotation of the site's CAs.
 *
 * @param renewed in order of hash
 */
public record RotationImage(Optional<Rotation> latest, List<RenewedKey> renewed) {

    /** Of a site that has never rotated. */
    public static final RotationImage NONE = new RotationImage(Optional.empty(), List.of());

    public RotationImage {
        renewed = List.copyOf(renewed);
    }
}
