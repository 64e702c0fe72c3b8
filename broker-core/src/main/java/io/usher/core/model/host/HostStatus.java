package io.usher.core.model.host;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogTime;
import io.usher.core.model.health.HostHealth;
import java.util.Optional;

/**
 * The brokers' current knowledge of a host.
 *
 * @param since when the state began
 * @param load latest committed report
 * @param epoch highest epoch processed from this incarnation's agent, 0 before the first
 * @param failures failed logons
 * @param idle latest report without sessions, which separates the load of sessions from that of the host itself
 * @param settled expected load by the reports before the latest one; empty before there were any
 * @param health empty while it is {@link HostHealth#INITIAL}
 */
public record HostStatus(
        HostState state,
        LogTime since,
        Load load,
        long epoch,
        LogonFailures failures,
        @AddedLater(level = 2) Optional<Load> idle,
        @AddedLater(level = 2) Optional<SettledLoad> settled,
        @AddedLater(level = 5) Optional<HostHealth> health) {

    /** The status of a host without failed logons. */
    public HostStatus(HostState state, LogTime since, Load load, long epoch) {
        this(state, since, load, epoch, LogonFailures.NONE, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** The status with the latest report, and the expected load before it. */
    public HostStatus withLoad(Load newLoad, Optional<SettledLoad> newSettled) {
        return new HostStatus(state, since, newLoad, epoch, failures, idle, newSettled, health);
    }

    public HostStatus withIdle(Optional<Load> newIdle) {
        return new HostStatus(state, since, load, epoch, failures, newIdle, settled, health);
    }

    public HostStatus withEpoch(long newEpoch) {
        return new HostStatus(state, since, load, newEpoch, failures, idle, settled, health);
    }

    public HostStatus with(LogonFailures newFailures) {
        return new HostStatus(state, since, load, epoch, newFailures, idle, settled, health);
    }

    public HostStatus with(HostHealth newHealth) {
        Optional<HostHealth> stored = Optional.of(newHealth).filter(known -> !known.equals(HostHealth.INITIAL));
        return new HostStatus(state, since, load, epoch, failures, idle, settled, stored);
    }

    public HostStatus lost(LogTime now) {
        return new HostStatus(HostState.LOST, now, load, epoch, failures, idle, settled, health);
    }
}
