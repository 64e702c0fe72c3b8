package io.usher.core.decide;

import io.usher.core.command.CommandContext;
import io.usher.core.command.ReviewScaling;
import io.usher.core.decide.assignment.Demand;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.ScalingAdvised;
import io.usher.core.event.Event.ScalingEased;
import io.usher.core.event.Event.ScalingWatched;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.AutoscalePolicy;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolScaling;
import io.usher.core.model.pool.ScalingAdvice;
import io.usher.core.model.pool.ScalingDirection;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SeatUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rules of autoscale advice. The workload of a pool is the share of taken seats of its open hosts. Beyond a threshold
 * for the hold time it calls for more hosts or fewer; a value between the thresholds cancels that. A number of hosts
 * outside the allowed range is reported at once. The same advice is not given twice in a row.
 *
 * <p>From feature level 4 on waiting users count as taken seats and starting hosts as open ones, and advice to add
 * hosts for users without a seat is not held.
 */
public final class ScalingDecider {

    static final CommandTable<ScalingDecider> COMMANDS =
            CommandTable.of(ScalingDecider::new).on(ReviewScaling.class, ScalingDecider::review);

    private static final long PERCENT = 100;

    /** The state of a pool: its open hosts, and their use. */
    private record Workload(int hosts, long seats, long taken, long waiting) {

        int percent() {
            return seats == 0 ? (int) PERCENT : (int) Math.min(Integer.MAX_VALUE, ceil(PERCENT * taken, seats));
        }

        /** The number of hosts, as large as the open ones on average, at which the workload is below a percentage. */
        long hostsBelow(int percent) {
            long seatsOfOne = hosts == 0 ? 1 : Math.max(1, seats / hosts);
            return PERCENT * taken / (percent * seatsOfOne) + 1;
        }

        /**
         * The same, by the rounded percentage in the advice. Without a host there is no seat, so at least one is
         * needed.
         */
        long hostsReportingBelow(int percent) {
            long atMost = Math.max(1, percent - 1L);
            return hosts == 0 ? 1 : Math.max(1, ceil(PERCENT * taken * hosts, atMost * Math.max(1, seats)));
        }

        private static long ceil(long dividend, long divisor) {
            return (dividend + divisor - 1) / divisor;
        }
    }

    private final BrokerView view;
    private final LogPosition position;
    private final LogTime now;

    private ScalingDecider(BrokerView view, LogPosition position, LogTime now) {
        this.view = view;
        this.position = position;
        this.now = now;
    }

    ScalingDecider(BrokerView view, CommandContext context) {
        this(view, context.position(), context.now());
    }

    /** Whether a review would have a result at this time. */
    public static boolean isDue(BrokerView view, LogTime now) {
        return !new ScalingDecider(view, LogPosition.NONE, now).events().isEmpty();
    }

    private Ruling review(ReviewScaling command) {
        return Ruling.done(events().toArray(Event[]::new));
    }

    private List<Event> events() {
        List<Event> events = new ArrayList<>();
        for (Pool pool : view.pools()) {
            review(pool, events);
        }
        return events;
    }

    private void review(Pool pool, List<Event> events) {
        AutoscalePolicy policy = pool.settings().autoscale();
        Optional<PoolScaling> before = view.scaling(pool.id());
        Workload workload = policy.isOn() ? workload(pool) : new Workload(0, 0, 0, 0);
        long needed = isRevised()
                ? workload.hostsReportingBelow(policy.scaleUpPercent())
                : workload.hostsBelow(policy.scaleUpPercent());
        Optional<ScalingDirection> direction = policy.isOn()
                ? direction(policy, workload, needed).filter(known -> !isKept(pool, known))
                : Optional.empty();
        if (direction.isEmpty()) {
            before.ifPresent(scaling -> events.add(new ScalingEased(pool.id())));
            return;
        }
        PoolScaling scaling = before.filter(known -> known.direction() == direction.get())
                .orElse(new PoolScaling(pool.id(), direction.get(), now, PoolScaling.NOT_ADVISED));
        int wanted = wanted(policy, workload, direction.get(), needed);
        boolean isOutside = workload.hosts() < policy.minHosts() || workload.hosts() > policy.maxHosts();
        boolean isHeld = !scaling.since().plus(policy.holdTime()).isAfter(now);
        boolean isUrgent =
                direction.get() == ScalingDirection.UP && workload.waiting() > 0 && workload.taken() > workload.seats();
        if ((isOutside || isHeld || isUrgent) && wanted != scaling.advisedHosts()) {
            events.add(new ScalingWatched(scaling.advised(wanted)));
            events.add(new ScalingAdvised(new ScalingAdvice(
                    position, now, pool.id(), direction.get(), workload.hosts(), wanted, workload.percent())));
        } else if (!before.equals(Optional.of(scaling))) {
            events.add(new ScalingWatched(scaling));
        }
    }

    private Optional<ScalingDirection> direction(AutoscalePolicy policy, Workload workload, long needed) {
        int hosts = workload.hosts();
        boolean isBusy = workload.percent() >= policy.scaleUpPercent();
        boolean isQuiet = workload.percent() <= policy.scaleDownPercent();
        if (hosts < policy.minHosts() || (isBusy && hosts < policy.maxHosts())) {
            return Optional.of(ScalingDirection.UP);
        }
        // Removed hosts must not be requested again at once.
        boolean isSpare = hosts > policy.minHosts() && (needed < hosts || !isRevised());
        boolean isTooMany = hosts > policy.maxHosts() || (isQuiet && isSpare);
        return isTooMany ? Optional.of(ScalingDirection.DOWN) : Optional.empty();
    }

    /** A dedicated host may belong to a user, however many seats it has: no other can replace it. */
    private boolean isKept(Pool pool, ScalingDirection direction) {
        return isRevised()
                && direction == ScalingDirection.DOWN
                && pool.settings().dedication().isOn();
    }

    /** The number of hosts that keeps the workload below the threshold for adding; at least one more, or one fewer. */
    private static int wanted(AutoscalePolicy policy, Workload workload, ScalingDirection direction, long needed) {
        long oneStep = direction == ScalingDirection.UP
                ? Math.max(needed, workload.hosts() + 1L)
                : Math.min(needed, workload.hosts() - 1L);
        return (int) Math.min(policy.maxHosts(), Math.max(policy.minHosts(), oneStep));
    }

    private boolean isRevised() {
        return view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS);
    }

    private Workload workload(Pool pool) {
        int hosts = 0;
        long seats = 0;
        long taken = 0;
        for (Host host : view.hostsOf(pool.id())) {
            if (host.isOpen()
                    || (host.powerState().isComingUp() && host.settings().logonControl() == LogonControl.ENABLED)) {
                SeatUse use = SeatUse.of(view, host);
                hosts++;
                seats += use.seats();
                taken += use.taken();
            }
        }
        long waiting = view.featureLevel().covers(FeatureLevel.QUEUE_IN_SCALING) ? waiting(pool) : 0;
        return new Workload(hosts, seats, taken + waiting, waiting);
    }

    /** Waiting users who would take a seat of the pool. */
    private long waiting(Pool pool) {
        Stream<String> users = view.queueOf(pool.id()).stream()
                .flatMap(place -> Demand.of(view, place).stream())
                .filter(demand -> demand.ownHost().isEmpty() && demand.pools().contains(pool.id()))
                .map(demand -> view.names().user(demand.user()).toString());
        return (pool.settings().sessions().oneSessionPerUser() ? users.distinct() : users).count();
    }
}
