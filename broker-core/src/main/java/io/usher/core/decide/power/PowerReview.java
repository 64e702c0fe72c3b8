package io.usher.core.decide.power;

import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.ReviewPower;
import io.usher.core.decide.assignment.Demand;
import io.usher.core.decide.assignment.QueueExit;
import io.usher.core.decide.clone.CloneRecords;
import io.usher.core.event.Event;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** One review of power: first the transitions that are due, then the users' demand, then the policy of each pool. */
public final class PowerReview {

    private final BrokerView view;
    private final LogTime now;
    private final CloneRecords records;
    private final SortedMap<PoolId, PoolPlan> plans = new TreeMap<>();
    private final SortedMap<QueueEntryId, HostId> awaited = new TreeMap<>();
    private final List<Event.QueueLeft> failedWaits = new ArrayList<>();

    PowerReview(BrokerView view, LogPosition position, LogTime now) {
        this.view = view;
        this.now = now;
        records = new CloneRecords(view, position, now);
        PowerChanges changes = new PowerChanges(view, position, now);
        DriverHistory drivers = new DriverHistory();
        view.hosts().stream()
                .filter(host -> host.power().isPresent())
                .map(changes::advanced)
                .forEach(drivers::add);
        for (Pool pool : view.pools()) {
            if (pool.settings().powerPolicy().template().isPresent()
                    || view.hostsOf(pool.id()).stream()
                            .anyMatch(host -> host.power().isPresent())) {
                plans.put(pool.id(), new PoolPlan(view, changes, drivers, position, now, pool));
            }
        }
        if (!plans.isEmpty()) {
            Demand.all(view, now).forEach(this::serve);
        }
    }

    /** Whether the review would have a result at this time. */
    public static boolean isDue(BrokerView view, LogTime now, ReviewPower review) {
        return !new PowerReview(view, LogPosition.NONE, now).events(review).isEmpty();
    }

    /** The host on which each waiting user is expected, in pools with machines. */
    public static SortedMap<QueueEntryId, HostId> awaited(BrokerView view, LogTime now) {
        return new PowerReview(view, LogPosition.NONE, now).awaited;
    }

    List<Event> events(ReviewPower review) {
        List<Event> events = new ArrayList<>();
        plans.forEach((pool, plan) -> {
            plan.scale(localTime(pool, review));
            plan.events().forEach(events::add);
            events.addAll(records.adjust(view.pool(pool).orElseThrow(), plan.hosts()));
        });
        events.addAll(QueueExit.of(view, failedWaits));
        return events;
    }

    private LogTime localTime(PoolId pool, ReviewPower review) {
        String zone = view.pool(pool)
                .orElseThrow()
                .settings()
                .powerPolicy()
                .timetable()
                .zone();
        return review.offsets().stream()
                .filter(offset -> offset.zone().equals(zone))
                .findFirst()
                .map(offset -> now.plus(Duration.ofSeconds(offset.seconds())))
                .orElse(now);
    }

    private void serve(Demand demand) {
        Optional<HostId> host = demand.ownHost().isPresent()
                ? demand.ownHost().flatMap(view::host).flatMap(own -> wake(own, demand))
                : first(demand, PoolPlan::seat)
                        .or(() -> first(demand, PoolPlan::startFor))
                        .or(() -> first(demand, PoolPlan::recoverFor));
        host.ifPresent(id -> demand.place().ifPresent(place -> awaited.put(place.id(), id)));
    }

    private Optional<HostId> first(Demand demand, BiFunction<PoolPlan, Demand, Optional<HostId>> attempt) {
        for (PoolId pool : demand.pools()) {
            Optional<HostId> host = Optional.ofNullable(plans.get(pool)).flatMap(plan -> attempt.apply(plan, demand));
            if (host.isPresent()) {
                return host;
            }
        }
        return Optional.empty();
    }

    /** An owner has no other host, so a failed start ends the wait. */
    private Optional<HostId> wake(Host own, Demand demand) {
        PoolPlan plan = plans.get(own.pool());
        if (plan == null) {
            return Optional.empty();
        }
        plan.wake(own.id(), demand);
        Host host = plan.host(own.id());
        if (PoolPlan.hasFailedFor(host, demand)) {
            String reason = PowerChanges.power(host).failure().orElseThrow().reason();
            Refusal refusal = Refusal.of(RefusalReason.MACHINE_FAILED, "host", host.id(), "reason", reason);
            demand.place().ifPresent(place -> failedWaits.add(new Event.QueueLeft(place, now, refusal)));
        }
        return Optional.of(own.id());
    }
}
