package io.usher.core.decide.clone;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.power.Rollout;
import io.usher.core.model.power.TemplateVersion;
import io.usher.core.state.BrokerView;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The clones of one pool during a review of power: whether more may be created, and which should go. */
public final class PoolClones {
    private final BrokerView view;
    private final LogPosition position;
    private final LogTime now;
    private final Pool pool;
    private final boolean usersWait;
    private final Rollout rollout;
    private final SortedSet<HostId> machines = new TreeSet<>();

    /** The number of new clones of each version. */
    private final SortedMap<Integer, Integer> unproven = new TreeMap<>();

    /** The latest failed clone of each version. */
    private final SortedMap<Integer, Host> failed = new TreeMap<>();

    public PoolClones(BrokerView view, LogPosition position, LogTime now, CloneResults results) {
        this.view = view;
        this.position = position;
        this.now = now;
        pool = results.pool();
        rollout = pool.rollout();
        usersWait = !view.queueOf(pool.id()).isEmpty();
        results.hosts().stream().filter(host -> host.cloned().isPresent()).forEach(this::count);
    }

    private void count(Host host) {
        machines.add(host.id());
        HostClone clone = cloneOf(host);
        HostPower power = host.power().orElseThrow();
        if (power.isGoingDown() || power.hasFailed(PowerAction.DELETE)) {
            return;
        }
        if (clone.stage() == CloneStage.NEW) {
            unproven.merge(clone.version(), 1, Integer::sum);
        } else if (clone.stage() == CloneStage.FAILED) {
            failed.merge(
                    clone.version(),
                    host,
                    (other, same) -> other.power().orElseThrow().since().isAfter(power.since()) ? other : same);
        }
    }

    /** How many clones exist, or are being created. */
    public int machines() {
        return machines.size();
    }

    public boolean isFull() {
        return machines() >= pool.settings().powerPolicy().machineLimit();
    }

    /** Whether a clone of the current version may be created now. */
    public boolean mayCreate() {
        return rollout.current().filter(this::isAvailable).isPresent();
    }

    /** Whether the latest clone of the current version has worked. */
    public boolean isWorking() {
        return rollout.current().filter(version -> version.failure().isEmpty()).isPresent();
    }

    /** Whether a trial clone should be created now. */
    public boolean needsTrial() {
        return rollout.trial()
                .filter(version -> isAvailable(version) && !unproven.containsKey(version.number()))
                .isPresent();
    }

    private boolean isAvailable(TemplateVersion version) {
        return !rollout.restored()
                && !isFull()
                && !isPaused(version)
                && !(version.isFailing() && unproven.containsKey(version.number()));
    }

    /** Users do not wait for a trial while another version serves them. */
    private boolean isPaused(TemplateVersion version) {
        return version.isPaused(now, usersWait && !rollout.isCandidate(version.number()));
    }

    /** Orders a clone of the current version for an absent host. Requires {@link #mayCreate}. */
    public Host create(Host host, PowerCause cause) {
        return create(host, rollout.current().orElseThrow(), cause);
    }

    /** Requires {@link #needsTrial}. */
    public Host createTrial(Host host) {
        return create(host, rollout.trial().orElseThrow(), PowerCause.TEMPLATE);
    }

    private Host create(Host host, TemplateVersion version, PowerCause cause) {
        HostClone clone = HostClone.of(version, pool.settings().dedication().isOn());
        Host creating = host.with(HostPower.ABSENT.with(clone).in(PowerState.CREATING, cause, now, position));
        count(creating);
        return creating;
    }

    /** Whether it is a clone that the pool may delete once it is empty. */
    public boolean isDisposable(Host host) {
        return host.cloned().isPresent()
                && !rollout.restored()
                && Protection.fromDeletion(view, host).yieldsToPool();
    }

    /** Whether it is a clone of a version that is yet to take over from another one. */
    public boolean isOnTrial(Host host) {
        return host.cloned()
                .filter(clone -> rollout.isCandidate(clone.version()))
                .isPresent();
    }

    /** Whether it is a clone that one of the current version should replace. */
    public boolean isOutdated(Host host) {
        return host.cloned().isPresent()
                && rollout.isOutdated(cloneOf(host).version())
                && Protection.fromDeletion(view, host).yieldsToPool();
    }

    /** Whether the pool counts on the host in the long run. True for one that is no clone. */
    public boolean isCurrent(Host host) {
        return !isOutdated(host) && !isOnTrial(host);
    }

    /** Whether a new clone is a better bet than this one. */
    public boolean isBroken(Host host) {
        return host.cloned()
                .filter(clone -> switch (clone.stage()) {
                    case FAILED -> !isKeptForInspection(host);
                    case NEW -> host.powerState() == PowerState.OFF || isDown(host);
                    case PROVEN -> isDown(host);
                })
                .isPresent();
    }

    private static boolean isDown(Host host) {
        return host.powerState() == PowerState.FAILED && !host.isUp();
    }

    /** In a full pool it gives way to the next attempt, and a failed trial to waiting users. */
    private boolean isKeptForInspection(Host host) {
        int number = cloneOf(host).version();
        Host latest = failed.get(number);
        return latest != null
                && latest.id().equals(host.id())
                && rollout.inUse()
                        .filter(version -> version.number() == number && version.isFailing())
                        .anyMatch(version ->
                                !isFull() || (isPaused(version) && !(usersWait && rollout.isCandidate(number))));
    }

    private static HostClone cloneOf(Host host) {
        return host.cloned().orElseThrow();
    }
}
