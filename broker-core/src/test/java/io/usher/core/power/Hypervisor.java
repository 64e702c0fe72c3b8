package io.usher.core.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.AdoptClone;
import io.usher.core.command.Answer;
import io.usher.core.command.ControlHostPower;
import io.usher.core.command.EnrollClone;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.Presence;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The clones of a {@link Farm} as they really are. It fails the test when the wrong one is deleted, or too many exist.
 */
final class Hypervisor {
    static final String NOT_OURS = "a machine that Usher did not create was touched";
    static final String HAS_OWNER = "deleted although it is somebody's desktop";
    static final String TOO_MANY = "more machines than the maximum";
    static final String LEAKED = "machines that no host has";

    /** A template whose clones never become healthy. */
    static final String BROKEN = "broken";

    private final Farm farm;
    private final NavigableMap<String, Clone> clones = new TreeMap<>();

    /** The ids of other people's machines. */
    private final SortedSet<String> foreign = new TreeSet<>();

    private final Set<String> releasedForDeletion = new TreeSet<>();
    private int identities;
    private int deletions;
    private int arrivals;

    private final class Clone {
        final CloneIdentity identity;
        final String token;
        final PoolId pool;
        final Guest guest;
        boolean hasJoined;
        boolean isUnseen;
        boolean isPastSaving;

        Clone(Host host, CloneIdentity identity, String token) {
            this.identity = identity;
            this.token = token;
            pool = host.pool();
            guest = new Guest(farm, host, identity.uuid(), this::isAccepted);
        }

        boolean isKnown() {
            return farm.view()
                    .host(guest.id)
                    .flatMap(Host::cloned)
                    .flatMap(HostClone::identity)
                    .equals(Optional.of(identity));
        }

        private boolean isAccepted() {
            hasJoined =
                    hasJoined || farm.apply(new EnrollClone(guest.id, token, hash(identity.uuid()))) instanceof Answer;
            return hasJoined && isKnown();
        }
    }

    Hypervisor(Farm farm) {
        this.farm = farm;
    }

    CloneIdentity newIdentity() {
        identities++;
        return new CloneIdentity(
                new Machine("kvm:vm" + identities), "%08x-0000-4000-8000-000000000000".formatted(identities));
    }

    static String hash(String text) {
        return "%064x".formatted(text.hashCode());
    }

    Presence inspect(CloneIdentity identity) {
        String id = identity.machine().id();
        return foreign.contains(id) ? Presence.FOREIGN : clones.containsKey(id) ? Presence.OURS : Presence.ABSENT;
    }

    /** As a hypervisor does, it refuses an id that is taken. */
    void create(Host host, CloneIdentity identity, String token) {
        if (inspect(identity) != Presence.ABSENT) {
            return;
        }
        Clone clone = new Clone(host, identity, token);
        if (host.cloned().orElseThrow().template().id().equals(BROKEN)) {
            clone.guest.breakDown(HealthCause.RDP_SERVER_DOWN);
        }
        clones.put(identity.machine().id(), clone);
    }

    /** Carries out any other action for whichever machine has the id. */
    void obey(CloneIdentity identity, PowerAction action) {
        String id = identity.machine().id();
        assertThat(foreign).as(NOT_OURS).doesNotContain(id);
        Clone clone = clones.get(id);
        if (clone == null) {
            return;
        }
        if (action == PowerAction.DELETE) {
            assertThat(isSomebodys(clone) && !clone.isPastSaving)
                    .as("%s is %s", id, HAS_OWNER)
                    .isFalse();
            clones.remove(id);
            deletions++;
            arrivals += clone.guest.arrivals();
        }
        clone.guest.obey(action);
    }

    private boolean isSomebodys(Clone clone) {
        Pool pool = farm.view().pool(clone.pool).orElseThrow();
        Optional<Host> host = farm.view().host(clone.guest.id).filter(known -> clone.isKnown());
        boolean isBound = host.flatMap(Host::cloned)
                        .filter(known -> known.hasJoined() && known.personal())
                        .isPresent()
                && farm.view().bindings().isInForce(pool, clone.guest.id);
        boolean hasFiles = clone.guest.disk().owner().isPresent()
                || (!pool.settings().disposableHomes() && clone.guest.hasHomeFolders());
        return isBound
                || (hasFiles
                        && !releasedForDeletion.contains(
                                clone.identity.machine().id())
                        && !isTakenForBroken(clone, host));
    }

    /** The limit that the manual names: rolled-back brokers have never seen the clone work, and it does not come up. */
    private static boolean isTakenForBroken(Clone clone, Optional<Host> host) {
        return clone.isUnseen
                && host.filter(known -> !known.isUp())
                        .flatMap(Host::cloned)
                        .filter(known -> known.stage() != CloneStage.PROVEN)
                        .isPresent();
    }

    /** The brokers have been rolled back. */
    void rolledBack() {
        clones.values().forEach(clone -> clone.isUnseen = true);
    }

    /** What the primary does for pools with personal desktops. */
    void searchDesktops() {
        for (Clone clone : List.copyOf(clones.values())) {
            PoolSettings pool = farm.view().pool(clone.pool).orElseThrow().settings();
            Optional<Machine> present = farm.view().host(clone.guest.id).flatMap(Host::machine);
            if (pool.dedication().isOn()
                    && pool.powerPolicy().template().isPresent()
                    && present.filter(machine -> clones.containsKey(machine.id()))
                            .isEmpty()) {
                farm.apply(new AdoptClone(clone.guest.id, clone.pool, clone.identity, present));
                clone.guest.adopt();
            }
        }
    }

    /** The guests of machines that the site does not know, and that are the only ones of their hosts. */
    List<Guest> forgottenGuests() {
        return clones.values().stream()
                .filter(clone -> !clone.isKnown())
                .map(clone -> clone.guest)
                .filter(guest ->
                        allGuests().filter(other -> other.id.equals(guest.id)).count() == 1)
                .toList();
    }

    Stream<Guest> allGuests() {
        return clones.values().stream().map(clone -> clone.guest);
    }

    /** An administrator deletes a host's machine with Usher. */
    void reset(Host host) {
        if (farm.apply(new ControlHostPower(host.id(), PowerAction.RESET)) instanceof Answer) {
            host.machine().ifPresent(machine -> releasedForDeletion.add(machine.id()));
        }
    }

    /**
     * The primary may now call the driver. If an administrator has given up a desktop that a lost history had bound,
     * its agent names the owner too late.
     */
    void permitDeletion(CloneIdentity identity) {
        Clone clone = clones.get(identity.machine().id());
        if (clone != null && releasedForDeletion.contains(identity.machine().id())) {
            clone.isPastSaving |= !isSomebodys(clone);
        }
    }

    /** Somebody deletes a host's machine by hand, and may give its id to another one. */
    void vanish(Host host, boolean isRecycled) {
        host.machine().map(Machine::id).filter(clones::containsKey).ifPresent(id -> {
            Objects.requireNonNull(clones.remove(id)).guest.crash();
            if (isRecycled) {
                foreign.add(id);
            }
        });
    }

    /**
     * Whether the host's machine vanished after it had joined, and a late call created it again. The new one cannot
     * join with the used token. To the site, it looks like a hung machine that may still have users.
     */
    boolean isRecreated(Host host) {
        return host.cloned().filter(HostClone::hasJoined).isPresent()
                && host.machine()
                        .map(machine -> clones.get(machine.id()))
                        .filter(clone -> !clone.hasJoined)
                        .isPresent();
    }

    /** What the check of a pool lists. */
    List<String> unknown() {
        return clones.keySet().stream()
                .filter(id -> !Objects.requireNonNull(clones.get(id)).isKnown())
                .toList();
    }

    void deleteUnknown() {
        unknown().forEach(clones::remove);
    }

    Optional<Guest> guestOf(Host host) {
        return host.machine().map(machine -> clones.get(machine.id())).map(clone -> clone.guest);
    }

    List<Guest> guests() {
        return clones.values().stream()
                .filter(Clone::isKnown)
                .map(clone -> clone.guest)
                .toList();
    }

    long count(PoolId pool) {
        return clones.values().stream().filter(clone -> clone.pool.equals(pool)).count();
    }

    int deletions() {
        return deletions;
    }

    int arrivals() {
        return arrivals + guests().stream().mapToInt(Guest::arrivals).sum();
    }
}
