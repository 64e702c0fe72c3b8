package io.usher.core.model.host;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.pool.PoolId;
import java.util.Optional;

/**
 * A machine that runs sessions.
 *
 * @param pool the one pool it belongs to
 * @param status the brokers' current knowledge of it
 * @param changed position of the latest change other than load; serves as the etag
 * @param closedFrom logon control before a schedule closed it; empty where none has, or an administrator has changed it
 *     since
 */
public record Host(
        HostId id,
        PoolId pool,
        HostSettings settings,
        Registration registration,
        HostStatus status,
        LogPosition changed,
        @AddedLater(level = 3) Optional<LogonControl> closedFrom) {

    /** A host that no schedule has closed. */
    public Host(
            HostId id,
            PoolId pool,
            HostSettings settings,
            Registration registration,
            HostStatus status,
            LogPosition changed) {
        this(id, pool, settings, registration, status, changed, Optional.empty());
    }

    /** The host with other settings. A logon control set by an administrator has precedence over that of a schedule. */
    public Host withSettings(HostSettings newSettings, LogPosition position) {
        Optional<LogonControl> before =
                newSettings.logonControl() == settings.logonControl() ? closedFrom : Optional.empty();
        return new Host(id, pool, newSettings, registration, status, position, before);
    }

    /** The host closed by a schedule, which will restore its logon control. */
    public Host closed(LogonControl control, LogPosition position) {
        Optional<LogonControl> before = closedFrom.or(() -> Optional.of(settings.logonControl()));
        return new Host(id, pool, settings.withLogonControl(control), registration, status, position, before);
    }

    /** The same settings, confirmed by an administrator. */
    public Host decidedByHand(LogPosition position) {
        return new Host(id, pool, settings, registration, status, position);
    }

    /** The host after a restart of its agent. */
    public Host restarted(LogPosition position) {
        if (settings.logonControl() == LogonControl.DRAIN_UNTIL_RESTART) {
            return withSettings(settings.withLogonControl(LogonControl.ENABLED), position);
        }
        Optional<LogonControl> before =
                closedFrom.map(control -> control == LogonControl.DRAIN_UNTIL_RESTART ? LogonControl.ENABLED : control);
        return new Host(id, pool, settings, registration, status, changed, before);
    }

    /** The host with another incarnation of its agent, or at another address. */
    public Host with(Registration newRegistration, HostStatus newStatus, LogPosition position) {
        return new Host(id, pool, settings, newRegistration, newStatus, position, closedFrom);
    }

    public Host withStatus(HostStatus newStatus, LogPosition position) {
        return new Host(id, pool, settings, registration, newStatus, position, closedFrom);
    }

    /** Reports of the host do not change its etag. */
    public Host withStatus(HostStatus newStatus) {
        return new Host(id, pool, settings, registration, newStatus, changed, closedFrom);
    }

    /** The host after an inventory or a redemption with this epoch. */
    public Host withEpoch(long epoch) {
        return new Host(id, pool, settings, registration, status.withEpoch(epoch), changed, closedFrom);
    }

    /** Failed logons do not change the etag. */
    public Host with(LogonFailures failures) {
        return new Host(id, pool, settings, registration, status.with(failures), changed, closedFrom);
    }

    /** Whether it is up and admits new sessions. */
    public boolean isOpen() {
        return isUp()
                && settings.logonControl() == LogonControl.ENABLED
                && !status.load().draining();
    }

    public HostIncarnation incarnation() {
        return registration.incarnation();
    }

    public boolean isUp() {
        return status.state() == HostState.UP;
    }

    /** See {@link HostCapabilities#sessionHelper()}. */
    public boolean hasSessionHelper() {
        return registration.capabilities().sessionHelper();
    }
}
