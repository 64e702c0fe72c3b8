package io.usher.core.model.health;

import java.util.Optional;

/**
 * What an agent has found out about its host, other than problems.
 *
 * @param homes empty if it is not known
 * @param restartNeeded whether xrdp or its session manager runs a program or library that an update has replaced
 */
public record HostFindings(Optional<HomeLocation> homes, boolean restartNeeded) {

    public static final HostFindings NONE = new HostFindings(Optional.empty(), false);

    public boolean hasHomes(HomeLocation location) {
        return homes.equals(Optional.of(location));
    }
}
