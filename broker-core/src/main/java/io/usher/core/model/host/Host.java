package io.usher.core.model.host;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.health.HealthState;
import io.usher.core.model.health.HostHealth;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.PowerState;
import java.util.Optional;

/**
 * A machine that runs sessions.
 *
 * @param pool the one pool it belongs to
 * @param status the brokers' current knowledge of it
 * @param changed position of the latest change other than load; serves as the etag
 * @param closedFrom logon control before a schedule closed it; empty where none has, or an administrator has changed it
 *     since
 * @param power present exactly if it has a machine, or its pool creates one for it
 * @param trust the identity of an agentless host, once one was recorded
 * @param knownFiles empty while they are {@link HostFiles#NONE}
 */
public record Host(
        HostId id,
        PoolId pool,
        HostSettings settings,
        Registration registration,
        HostStatus status,
        LogPosition changed,
        @AddedLater(level = 3) Optional<LogonControl> closedFrom,
        @AddedLater(level = 4) Optional<HostPower> power,
        @AddedLater(level = 5) Optional<HostTrust> trust,
        @AddedLater(level = 7) Optional<HostFiles> knownFiles) {

    public Host {
        knownFiles = knownFiles.filter(files -> !files.equals(HostFiles.NONE));
        if (power.isPresent() != settings.machine().isPresent()
                && power.filter(HostPower::isFromTemplate).isEmpty()) {
            power = settings.machine().map(machine -> HostPower.INITIAL);
        }
    }

    /** A host that no schedule has closed. */
    public Host(
            HostId id,
            PoolId pool,
            HostSettings settings,
            Registration registration,
            HostStatus status,
            LogPosition changed) {
        this(
                id,
                pool,
                settings,
                registration,
                status,
                changed,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The place for a clone that its pool may create. See {@link #isAbsent}. */
    public static Host absent(HostId id, PoolId pool, LogPosition position, LogTime now) {
        // The stored form of a host needs a registration and a state, although there is nothing to register.
        Registration none = new Registration(new HostIncarnation(position), "none", id + ":3389");
        return new Host(
                        id,
                        pool,
                        HostSettings.DEFAULTS,
                        none,
                        new HostStatus(HostState.LOST, now, Load.NONE, 0),
                        position)
                .with(HostPower.ABSENT.in(PowerState.ABSENT, PowerCause.TEMPLATE, now, position));
    }

    /** The host with other settings. A logon control set by an administrator has precedence over that of a schedule. */
    public Host withSettings(HostSettings newSettings, LogPosition position) {
        Optional<LogonControl> before =
                newSettings.logonControl() == settings.logonControl() ? closedFrom : Optional.empty();
        Optional<HostPower> kept = newSettings.machine().equals(settings.machine()) ? power : Optional.empty();
        Optional<HostTrust> identity =
                trust.filter(known -> newSettings.agentlessAddress().isPresent());
        return new Host(id, pool, newSettings, registration, status, position, before, kept, identity, knownFiles);
    }

    /** The host closed by a schedule, which will restore its logon control. */
    public Host closed(LogonControl control, LogPosition position) {
        Optional<LogonControl> before = closedFrom.or(() -> Optional.of(settings.logonControl()));
        return new Host(
                id,
                pool,
                settings.withLogonControl(control),
                registration,
                status,
                position,
                before,
                power,
                trust,
                knownFiles);
    }

    /** The same settings, confirmed by an administrator. */
    public Host decidedByHand(LogPosition position) {
        return new Host(id, pool, settings, registration, status, position, Optional.empty(), power, trust, knownFiles);
    }

    /** The host after a restart of its agent. */
    public Host restarted(LogPosition position) {
        if (settings.logonControl() == LogonControl.DRAIN_UNTIL_RESTART) {
            return withSettings(settings.withLogonControl(LogonControl.ENABLED), position);
        }
        Optional<LogonControl> before =
                closedFrom.map(control -> control == LogonControl.DRAIN_UNTIL_RESTART ? LogonControl.ENABLED : control);
        return new Host(id, pool, settings, registration, status, changed, before, power, trust, knownFiles);
    }

    /** The host with another incarnation of its agent, or at another address. */
    public Host with(Registration newRegistration, HostStatus newStatus, LogPosition position) {
        return new Host(id, pool, settings, newRegistration, newStatus, position, closedFrom, power, trust, knownFiles);
    }

    public Host withStatus(HostStatus newStatus, LogPosition position) {
        return new Host(id, pool, settings, registration, newStatus, position, closedFrom, power, trust, knownFiles);
    }

    /** Reports of the host do not change its etag. */
    public Host withStatus(HostStatus newStatus) {
        return new Host(id, pool, settings, registration, newStatus, changed, closedFrom, power, trust, knownFiles);
    }

    /** The host after an inventory or a redemption with this epoch. */
    public Host withEpoch(long epoch) {
        return new Host(
                id,
                pool,
                settings,
                registration,
                status.withEpoch(epoch),
                changed,
                closedFrom,
                power,
                trust,
                knownFiles);
    }

    /** Failed logons do not change the etag. */
    public Host with(LogonFailures failures) {
        return new Host(
                id, pool, settings, registration, status.with(failures), changed, closedFrom, power, trust, knownFiles);
    }

    /** Health does not change the etag. */
    public Host with(HostHealth health) {
        return withStatus(status.with(health));
    }

    /** Power does not change the etag. */
    public Host with(HostPower newPower) {
        return new Host(
                id,
                pool,
                settings,
                registration,
                status,
                changed,
                closedFrom,
                Optional.of(newPower),
                trust,
                knownFiles);
    }

    /** Its identity does not change the etag. */
    public Host with(HostTrust newTrust) {
        return new Host(
                id,
                pool,
                settings,
                registration,
                status,
                changed,
                closedFrom,
                power,
                Optional.of(newTrust),
                knownFiles);
    }

    /** Its files do not change the etag. */
    public Host with(HostFiles files) {
        return new Host(
                id, pool, settings, registration, status, changed, closedFrom, power, trust, Optional.of(files));
    }

    /**
     * The host in a site that has lost a part of its history, in which the host may have had users.
     *
     * @param isDedicated whether it may hold an owner's files that the site would not hear of in time
     */
    public Host doubted(boolean isDedicated, PowerPolicy policy) {
        boolean mayBeBound = !isFromTemplate()
                || (machine().isPresent() && cloned().orElseThrow().personal());
        boolean mayHaveOwner = isDedicated && mayBeBound && !policy.resetAfterLogOff();
        Host host = mayHaveOwner ? with(files().doubted()) : this;
        boolean canTell =
                use() != MachineUse.RESET && !policy.resetAfterLogOff() && (mayHaveOwner || files().remembered());
        return power.map(known -> host.with(known.doubted(canTell))).orElse(host);
    }

    /** The host with a session: its machine is neither clean nor idle. */
    public Host used() {
        return power.filter(known ->
                        known.use() != MachineUse.USED || known.idleSince().isPresent())
                .map(known -> with(known.with(MachineUse.USED).withIdleSince(Optional.empty())))
                .orElse(this);
    }

    public Host with(HostClone clone) {
        return with(power.orElseThrow().with(clone));
    }

    /** The machine that an administrator has set, or that its pool has created. */
    public Optional<Machine> machine() {
        return settings.machine().or(() -> cloned().flatMap(HostClone::identity).map(CloneIdentity::machine));
    }

    public Optional<HostClone> cloned() {
        return power.flatMap(HostPower::cloned);
    }

    /** See {@link HostPower#isFromTemplate()}. */
    public boolean isFromTemplate() {
        return power.isPresent() && power.get().isFromTemplate();
    }

    /** Whether it is only the place for a clone. It is then neither up nor lost, and has no endpoint. */
    public boolean isAbsent() {
        return powerState() == PowerState.ABSENT;
    }

    /** Where its RDP server listens; empty for a clone that does not exist, or has not joined. */
    public Optional<String> endpoint() {
        boolean isUnknown =
                isAbsent() || cloned().filter(clone -> !clone.hasJoined()).isPresent();
        return isUnknown ? Optional.empty() : Optional.of(registration.endpoint());
    }

    /** See {@link HostPower#isPersonal()}. */
    public boolean isPersonal() {
        return power.isPresent() && power.get().isPersonal();
    }

    public HostFiles files() {
        return knownFiles.orElse(HostFiles.NONE);
    }

    /** Whether it may have an owner's files, so that no other user gets it by chance. */
    public boolean hasOwnersFiles() {
        return isPersonal() || files().kept();
    }

    /** Whether it is a linked clone where desktops are personal, or the reverse, and so has to be replaced. */
    public boolean isWrongKind(PoolSettings ofPool, FeatureLevel level) {
        return level.covers(FeatureLevel.KEPT_MACHINES)
                && cloned().filter(
                                clone -> clone.personal() != ofPool.dedication().isOn())
                        .isPresent()
                && !hasOwnersFiles();
    }

    /** USED for a host without a machine. */
    public MachineUse use() {
        return power.isPresent() ? power.get().use() : MachineUse.USED;
    }

    /** ON for a host without a machine. */
    public PowerState powerState() {
        return power.isPresent() ? power.get().state() : PowerState.ON;
    }

    /** Whether it is up, and its machine is not being started or stopped. */
    public boolean isReady() {
        return isUp() && powerState() == PowerState.ON;
    }

    /** Whether it is silent although it should be running. */
    public boolean isLost() {
        return !isUp() && powerState() == PowerState.ON;
    }

    /** As last known, also while the host is lost or off. */
    public HostHealth health() {
        return status.health().orElse(HostHealth.INITIAL);
    }

    /** Whether no problem keeps new sessions from it; true for a recovering host. */
    public boolean isHealthy() {
        return health().state() != HealthState.UNHEALTHY;
    }

    /** Whether it is up and admits new sessions. */
    public boolean isOpen() {
        return isReady()
                && isHealthy()
                && settings.logonControl() == LogonControl.ENABLED
                && !status.load().draining();
    }

    public HostIncarnation incarnation() {
        return registration.incarnation();
    }

    public boolean isUp() {
        return status.state() == HostState.UP;
    }

    /** See {@link HostCapabilities#desktopsOnly()}. */
    public boolean hasDesktopsOnly() {
        return registration.capabilities().desktopsOnly();
    }

    /** See {@link HostCapabilities#sessionHelper()}. */
    public boolean hasSessionHelper() {
        return registration.capabilities().sessionHelper();
    }
}
