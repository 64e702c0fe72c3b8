package io.usher.core.history;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostCounter;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostState;
import io.usher.core.model.host.Load;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.host.SettledLoad;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.pool.CounterWeights;
import io.usher.core.model.pool.CustomCounter;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.pool.SeatCost;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.security.UserName;
import io.usher.core.state.StateImage;
import io.usher.core.state.StateImage.Cursor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/** The choice of a host as the documents tell it, host by host, without any index or incremental state. */
final class NaivePlacement {

    static final List<Verdict> BEST_FIRST = List.of(
            Verdict.ELIGIBLE,
            Verdict.SURPLUS,
            Verdict.OUTDATED,
            Verdict.OVERLOADED,
            Verdict.OUTDATED_OVERLOADED,
            Verdict.DEMOTED);

    private NaivePlacement() {}

    /** One host as it was found. */
    record Found(HostId host, Verdict verdict, long score) {

        boolean mayTakeTheSession() {
            return BEST_FIRST.contains(verdict);
        }

        boolean isSound() {
            return mayTakeTheSession() && verdict != Verdict.DEMOTED;
        }
    }

    /** The hosts of a pool: those that may take a session in order of choice, then the others in order of id. */
    static List<Found> search(StateImage image, PoolId id) {
        Pool pool = Recount.pool(image, id);
        List<Found> available = new ArrayList<>();
        List<Found> rejected = new ArrayList<>();
        for (Host host : Recount.hosts(image, id)) {
            Verdict verdict = underAutoPower(image, verdict(image, host), host, pool);
            if (BEST_FIRST.contains(verdict)) {
                available.add(new Found(host.id(), verdict, score(image, host, pool.settings())));
            } else {
                rejected.add(new Found(host.id(), verdict, 0));
            }
        }
        List<Found> ordered = new ArrayList<>();
        for (Verdict verdict : BEST_FIRST) {
            List<Found> placeable = available.stream()
                    .filter(found -> found.verdict() == verdict)
                    .toList();
            if (pool.settings().method() == BalancingMethod.ROUND_ROBIN) {
                inTurn(placeable, cursor(image, id), ordered);
            } else {
                ordered.addAll(lowestFirst(placeable));
            }
        }
        ordered.addAll(rejected);
        return ordered;
    }

    private static Verdict underAutoPower(StateImage image, Verdict verdict, Host host, Pool pool) {
        if (verdict != Verdict.ELIGIBLE || !pool.settings().powerPolicy().isAutomatic()) {
            return verdict;
        }
        boolean isOutdated = level(image).covers(FeatureLevel.OUTDATED_CLONES)
                && pool.rollout().current().isPresent()
                && host.cloned().isPresent()
                && pool.rollout()
                        .inUse()
                        .noneMatch(version ->
                                version.number() == host.cloned().get().version());
        if (host.status().load().overloadedSince().isPresent()) {
            return isOutdated ? Verdict.OUTDATED_OVERLOADED : Verdict.OVERLOADED;
        }
        Verdict ifSurplus = isOutdated ? Verdict.OUTDATED : Verdict.SURPLUS;
        return host.power().map(HostPower::surplus).orElse(false) ? ifSurplus : verdict;
    }

    private static Verdict verdict(StateImage image, Host host) {
        return closed(host).orElseGet(() -> verdictOfAnybodys(image, host));
    }

    /** The verdict on a host for its owner. */
    static Verdict ofOwner(StateImage image, Host host, UserName user) {
        if (isWrongKind(image, host)) {
            return Verdict.NOT_RESET;
        }
        Verdict verdict = NaiveLaunches.forUser(
                image, user, host.id(), closed(host).orElseGet(() -> verdictOfOwn(image, host, true)));
        boolean isPlaceable = verdict == Verdict.ELIGIBLE || verdict == Verdict.DEMOTED;
        return isPlaceable && NaiveBindings.isHeldByOthers(image, host) ? Verdict.OCCUPIED : verdict;
    }

    private static Optional<Verdict> closed(Host host) {
        if (host.status().state() == HostState.LOST && host.powerState() == PowerState.ON) {
            return Optional.of(Verdict.LOST);
        }
        if (host.settings().logonControl() == LogonControl.DISABLED) {
            return Optional.of(Verdict.DISABLED);
        }
        if (Set.of(LogonControl.DRAIN, LogonControl.DRAIN_UNTIL_RESTART)
                        .contains(host.settings().logonControl())
                || host.status().load().draining()) {
            return Optional.of(Verdict.DRAINING);
        }
        return Optional.empty();
    }

    private static Verdict verdictOfAnybodys(StateImage image, Host host) {
        if (NaiveBindings.mode(image, host.pool()) != DedicationMode.OFF) {
            if (NaiveBindings.isTaken(image, host.pool(), host.id())) {
                return Verdict.BOUND;
            }
            if (Recount.taken(image, host.id()) > 0) {
                return Verdict.OCCUPIED;
            }
        }
        Verdict verdict = verdictOfOwn(image, host, false);
        boolean isHeld = host.hasOwnersFiles() || isWrongKind(image, host);
        if (isHeld && (verdict.isPlaceable() || verdict == Verdict.OFF)) {
            return Verdict.NOT_RESET;
        }
        boolean isUnchecked = host.status().epoch() == 0
                && host.cloned()
                        .filter(clone -> clone.stage() != CloneStage.PROVEN)
                        .isPresent();
        return verdict.isPlaceable() && isUnchecked && level(image).covers(FeatureLevel.HOME_FOLDERS)
                ? Verdict.STARTING
                : verdict;
    }

    static boolean isWrongKind(StateImage image, Host host) {
        return host.isWrongKind(Recount.pool(image, host.pool()).settings(), level(image));
    }

    private static FeatureLevel level(StateImage image) {
        return image.site().map(Site::featureLevel).orElse(FeatureLevel.FIRST);
    }

    /** What is left to say of a host that is open and, where hosts have owners, one's own. */
    private static Verdict verdictOfOwn(StateImage image, Host host, boolean isForOwner) {
        if (host.powerState() != PowerState.ON) {
            return switch (host.powerState()) {
                case FAILED -> Verdict.POWER_FAILED;
                case ABSENT -> Verdict.OFF;
                case CREATING -> Verdict.STARTING;
                case DELETING -> Verdict.STOPPING;
                default -> Verdict.valueOf(host.powerState().name());
            };
        }
        if (Recount.pool(image, host.pool()).settings().powerPolicy().resetAfterLogOff()
                && !host.power().map(HostPower::use).equals(Optional.of(MachineUse.CLEAN))) {
            return Verdict.NOT_RESET;
        }
        if (NaiveHealth.isClosed(image, host, isForOwner)) {
            return Verdict.UNHEALTHY;
        }
        if (Recount.taken(image, host.id()) >= Recount.seats(image, host)) {
            return Verdict.FULL;
        }
        int limit = Recount.pendingLogonLimit(image, host);
        if (limit != 0 && Recount.awaited(image, host.id()) >= limit) {
            return Verdict.LOGONS_PENDING;
        }
        return host.status().failures().failedLogons() >= 3 || NaiveHealth.isLastResort(image, host)
                ? Verdict.DEMOTED
                : Verdict.ELIGIBLE;
    }

    private static long score(StateImage image, Host host, PoolSettings settings) {
        long taken = Recount.taken(image, host.id());
        return switch (settings.method()) {
            case RESOURCE_BASED -> ratios(image, host, settings);
            case ROUND_ROBIN -> 0;
            case LEAST_SESSIONS -> 100_000_000L * taken / Recount.weight(image, host);
            case BREADTH_FIRST -> 1_000_000L * taken;
            case DEPTH_FIRST -> -1_000_000L * taken;
            case WEIGHTED -> 100_000_000L * (taken + 1) / Recount.weight(image, host);
        };
    }

    /**
     * In millionths: sessions over the seats that can be filled, memory and processor with what is in flight, each
     * weighed, over the weight.
     */
    private static long ratios(StateImage image, Host host, PoolSettings settings) {
        CounterWeights weights = settings.counters().weights();
        long sum = 0;
        if (settings.counters().sessions()) {
            sum += sessions(image, host, settings) * weights.sessionsWeight() / 100;
        }
        if (settings.counters().memory()) {
            sum += expected(image, host, HostCounter.MEMORY) * weights.memoryWeight() / 100;
        }
        if (settings.counters().cpu()) {
            sum += expected(image, host, HostCounter.CPU) * weights.cpuWeight() / 100;
        }
        for (CustomCounter counter : settings.counters().custom()) {
            sum += expected(image, host, new HostCounter.Custom(counter.name())) * counter.weight() / 100;
        }
        return sum * 100 / Recount.weight(image, host);
    }

    /** Whatever runs out first: seats, memory or processors. */
    private static long sessions(StateImage image, Host host, PoolSettings settings) {
        long milliseats = 1_000L * Recount.taken(image, host.id());
        LongStream.Builder ratios = LongStream.builder().add(milliseats * 1_000 / Recount.seats(image, host));
        if (settings.counters().memory()) {
            ratios.add(share(image, host, HostCounter.MEMORY, milliseats));
        }
        if (settings.counters().cpu()) {
            ratios.add(share(image, host, HostCounter.CPU, milliseats));
        }
        return ratios.build().max().orElseThrow();
    }

    private static long expected(StateImage image, Host host, HostCounter counter) {
        long inFlight = share(image, host, counter, 1_000L * Recount.inFlight(image, host));
        Load load = host.status().load();
        return load.startingMilliseats().isPresent()
                ? Math.min(settled(image, host, counter) + inFlight, 1_000_000)
                : counter.measured(load) + inFlight;
    }

    /**
     * Between what seats come to and what the report shows: the more sessions have settled, the more it is believed.
     */
    static long settled(StateImage image, Host host, HostCounter counter) {
        long there = (long) Recount.taken(image, host.id()) - Recount.inFlight(image, host);
        long beginning = Math.min(
                1_000 * there, host.status().load().startingMilliseats().orElse(0));
        long reported = counter.measured(host.status().load()) + share(image, host, counter, beginning);
        Optional<SettledLoad> before =
                host.status().settled().filter(known -> counter.settled(known).isPresent());
        long result = reported;
        if (before.isPresent()) {
            long change = 1_000 * (there - before.get().sessions());
            long seats = counter.settled(before.get()).getAsLong() + share(image, host, counter, change);
            long trust = there == 0 ? 1_000 : (1_000 * there - beginning) / there;
            long counted = Math.max(seats, 0);
            result = counted + (reported - counted) * trust / 1_000;
        }
        return Math.min(result, 1_000_000);
    }

    /** What sessions take that are as usual in the pool. */
    private static long share(StateImage image, Host host, HostCounter counter, long milliseats) {
        SeatCost cost = Recount.pool(image, host.pool()).seatCost().orElse(SeatCost.UNKNOWN);
        long whole = whole(image, host, counter);
        return whole == 0 || counter.cost(cost) == 0
                ? milliseats * 1_000 / Recount.seats(image, host)
                : milliseats * counter.cost(cost) / whole;
    }

    /** A thousandth of what the host has, in the unit of costs: of a processor, of a KiB, or an even share. */
    static long whole(StateImage image, Host host, HostCounter counter) {
        if (counter.equals(HostCounter.CPU)) {
            return 1_000L * host.status().load().processors();
        }
        return counter.equals(HostCounter.MEMORY)
                ? Math.min(host.status().load().memoryTotalBytes(), 1L << 48) / 1_024_000
                : Recount.seats(image, host);
    }

    /** Sessions that the counters show, in thousandths; below 0 where more are said to be starting than there are. */
    static long atWork(StateImage image, Host host) {
        return 1_000L * (Recount.taken(image, host.id()) - Recount.inFlight(image, host))
                - host.status().load().startingMilliseats().orElse(0);
    }

    private static List<Found> lowestFirst(List<Found> eligible) {
        List<Found> ordered = new ArrayList<>(eligible);
        ordered.sort(Comparator.comparingLong(Found::score).thenComparing(Found::host));
        return ordered;
    }

    private static void inTurn(List<Found> eligible, Optional<HostId> cursor, List<Found> ordered) {
        for (int round = 0; round < 2; round++) {
            for (Found found : eligible) {
                boolean before = cursor.isPresent() && found.host().compareTo(cursor.get()) <= 0;
                if (before == (round == 1)) {
                    ordered.add(new Found(found.host(), found.verdict(), ordered.size()));
                }
            }
        }
    }

    private static Optional<HostId> cursor(StateImage image, PoolId pool) {
        return image.cursors().stream()
                .filter(cursor -> cursor.pool().equals(pool))
                .map(Cursor::host)
                .findFirst();
    }
}
