package io.usher.core.decide;

import io.usher.core.command.CommandContext;
import io.usher.core.command.HostLoad;
import io.usher.core.command.ReportLoads;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.Event.SeatCostLearned;
import io.usher.core.event.HostChange;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostStatus;
import io.usher.core.model.host.Load;
import io.usher.core.model.host.SettledLoad;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.pool.SeatCost;
import io.usher.core.model.power.LoadCeiling;
import io.usher.core.placement.Candidate;
import io.usher.core.placement.Settling;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SeatCount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/** Rules of load reports: their effect on a host, and on the estimates of its pool. */
final class LoadDecider {

    static final CommandTable<LoadDecider> COMMANDS =
            CommandTable.of(LoadDecider::new).on(ReportLoads.class, LoadDecider::report);

    private final BrokerView view;
    private final CommandContext context;

    LoadDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    /**
     * Reports of a host or incarnation that is gone are skipped: the host has changed since the primary combined them.
     * The cost of sessions is estimated from reports that came before this one.
     */
    private Ruling report(ReportLoads command) {
        List<Event> events = new ArrayList<>();
        Set<PoolId> pools = new TreeSet<>();
        for (HostLoad load : command.loads()) {
            view.host(load.host())
                    .filter(host -> host.isUp() && host.incarnation().equals(load.incarnation()))
                    .ifPresent(host -> {
                        events.add(new HostChanged(host.withStatus(reported(host, load)), HostChange.LOAD_REPORTED));
                        pools.add(host.pool());
                    });
        }
        for (PoolId id : pools) {
            view.pool(id)
                    .flatMap(pool -> SeatCostEstimate.renewed(view, pool).map(pool::with))
                    .ifPresent(pool -> events.add(new SeatCostLearned(pool)));
        }
        return Ruling.done(events.toArray(Event[]::new));
    }

    private HostStatus reported(Host host, HostLoad report) {
        Load load = new Load(
                report.cpuPermille(),
                report.memoryUsedBytes(),
                report.memoryTotalBytes(),
                covered(host, report),
                report.custom(),
                report.startingMilliseats(),
                report.processors(),
                report.draining(),
                report.logins(),
                Optional.empty());
        HostStatus status = host.status().withLoad(withOverload(host, load), settled(host));
        // A session that has just ended may still show, until the next report. Reports in logs of the first release
        // do not say what is starting, and never count.
        boolean isIdle = load.startingMilliseats().equals(OptionalInt.of(0))
                && view.seats(host.id()).taken() == 0;
        return isIdle ? status.withIdle(Optional.of(load)) : status;
    }

    private Load withOverload(Host host, Load load) {
        PoolSettings pool = view.pool(host.pool()).orElseThrow().settings();
        return pool.powerPolicy().isAutomatic() && view.featureLevel().covers(FeatureLevel.REVISED_POWER)
                ? load.withOverloadedSince(
                        LoadCeiling.overloadedSince(host.status().load(), load, pool.counters(), context.now()))
                : load;
    }

    /** The result of earlier reports. Reports in logs of the first release do not include starting sessions. */
    private Optional<SettledLoad> settled(Host host) {
        if (host.status().load().startingMilliseats().isEmpty()) {
            return Optional.empty();
        }
        Pool pool = view.pool(host.pool()).orElseThrow();
        SeatCost cost = pool.seatCost().orElse(SeatCost.UNKNOWN);
        SeatCount seats = view.seats(host.id());
        Candidate candidate = new Candidate(
                host,
                view.policyOf(host),
                seats.taken(),
                seats.logons(view.featureLevel()),
                seats.inFlight(),
                cost,
                false);
        return Optional.of(Settling.of(candidate, pool.settings().counters().custom()));
    }

    /**
     * Reports may overtake each other; a position that an earlier one covered stays covered. No report covers future
     * sessions, however wrong it is: seats in flight would not count any more.
     */
    private LogPosition covered(Host host, HostLoad load) {
        LogPosition before = host.status().load().reported();
        LogPosition claimed = load.covers().compareTo(context.position()) > 0 ? context.position() : load.covers();
        return before.compareTo(claimed) > 0 ? before : claimed;
    }
}
