package io.usher.node.primary;

import io.usher.core.command.Command;
import io.usher.core.command.HostLoad;
import io.usher.core.command.ReportLoads;
import io.usher.core.forecast.DuePower;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.Site;
import io.usher.core.model.host.CounterReading;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.Load;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SeatCount;
import io.usher.node.process.NanoClock;
import io.usher.node.replication.PrimaryTerm;
import io.usher.node.replication.ReplicatedBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Combines the loads that hosts reported since the last tick into one command, leaving out changes that are too small
 * to matter.
 *
 * <p>A load must not cover a session that it does not show yet: a seat in flight that counts as covered too early makes
 * its host look idle in the middle of a logon storm. The agent measures up to one ping interval before it sends, so a
 * load covers what this primary had applied one interval, plus the transit time, before the ping arrived. The positions
 * applied at each tick are remembered for that. What was applied since that mark is covered by the next load.
 *
 * <p>A session that has just begun uses less than it will later: a load includes this shortfall of its sessions, as the
 * times of the marks show when each was confirmed.
 *
 * <p>Thread-safe.
 */
final class LoadReporter extends PeriodicDuty {

    /** Smallest change in CPU use that is reported. */
    static final int CPU_STEP_PERMILLE = 20;
    /** Smallest change in a custom counter that is reported. */
    static final int CUSTOM_STEP_PERMILLE = 20;
    /** Smallest change in memory use that is reported, as a share of total memory. */
    static final int MEMORY_STEP_PERCENT = 2;
    /** A load that does not change is still reported after this time, so that small steps do not add up unseen. */
    static final Duration REFRESH = Duration.ofSeconds(30);
    /**
     * Time from the agent's measurement to its arrival at the primary, beside the interval over which the agent
     * measures.
     */
    static final Duration WAY = Duration.ofSeconds(1);

    /**
     * Time from the confirmation of a session until it is assumed to use its full share. The share grows linearly until
     * then.
     */
    static final Duration STARTING = Duration.ofSeconds(20);
    /** Smallest change in the shortfall of starting sessions that is reported. */
    static final int STARTING_STEP_MILLISEATS = 500;

    private static final int MILLISEATS = 1_000;

    private record Heard(HostPing ping, long nanoTime) {}

    private final PingSchedule schedule;
    private final NanoClock clock;

    private final AppliedMarks marks = new AppliedMarks();
    /** In order of arrival, so that each host has its turn. */
    private Map<HostId, Heard> fresh = new LinkedHashMap<>();

    private final Map<HostId, Long> lastReportedAt = new HashMap<>();
    private Duration measuring;

    LoadReporter(PrimaryTerm term, ReplicatedBroker broker, PingSchedule schedule, NanoClock clock) {
        super(term, broker);
        this.schedule = schedule;
        this.clock = clock;
        this.measuring = schedule.baseInterval();
    }

    synchronized void heard(HostPing ping) {
        fresh.put(ping.host(), new Heard(ping, clock.nanoTime()));
    }

    /** The loads since the last tick. They are reported periodically: the next report replaces a lost one. */
    @Override
    Supplier<List<Command>> look(BrokerView view, LogTime now) {
        List<HostLoad> loads = fold(view);
        return () -> loads.isEmpty() ? List.of() : List.of(new ReportLoads(loads));
    }

    /** At most what one command holds; the rest waits for the next tick and is evaluated as of then. */
    private List<Heard> takeFresh() {
        List<Heard> taken = new ArrayList<>(fresh.values());
        fresh = new LinkedHashMap<>();
        for (Heard left : taken.subList(Math.min(taken.size(), ReportLoads.MAX_LOADS), taken.size())) {
            fresh.put(left.ping().host(), left);
        }
        return taken.subList(0, Math.min(taken.size(), ReportLoads.MAX_LOADS));
    }

    private synchronized List<HostLoad> fold(BrokerView view) {
        long now = clock.nanoTime();
        view.site()
                .map(Site::settings)
                .ifPresent(settings -> measuring =
                        schedule.interval(settings.hostLease(), view.hosts().size()));
        List<HostLoad> loads = new ArrayList<>();
        for (Heard one : takeFresh()) {
            Optional<Host> host = view.host(one.ping().host())
                    .filter(found -> found.isUp()
                            && found.incarnation().equals(one.ping().incarnation()));
            if (host.isPresent()) {
                HostLoad load = load(view, one);
                if (matters(view, host.get(), load, now)) {
                    loads.add(load);
                    lastReportedAt.put(load.host(), now);
                }
            }
        }
        marks.add(now, view.applied(), measuring.plus(WAY).multipliedBy(2).plus(STARTING));
        forgetGone(view);
        return loads;
    }

    private boolean matters(BrokerView view, Host host, HostLoad load, long now) {
        Load before = host.status().load();
        Long last = lastReportedAt.putIfAbsent(load.host(), now);
        return before.equals(Load.NONE)
                || (last != null && now - last >= REFRESH.toNanos())
                || (DuePower.awaitsReport(view, host) && load.covers().compareTo(before.reported()) > 0)
                || isStep(before, load)
                || coversMore(view, host, load);
    }

    private static boolean isStep(Load before, HostLoad load) {
        long total = load.memoryTotalBytes();
        long memoryStep = Math.abs(load.memoryUsedBytes() - before.memoryUsedBytes());
        return total != before.memoryTotalBytes()
                || load.draining() != before.draining()
                || load.logins() != before.logins()
                || load.processors() != before.processors()
                || Math.abs(load.cpuPermille() - before.cpuPermille()) >= CPU_STEP_PERMILLE
                || (total > 0 && memoryStep >= total / 100 * MEMORY_STEP_PERCENT)
                || Math.abs(starting(before.startingMilliseats()) - starting(load.startingMilliseats()))
                        >= STARTING_STEP_MILLISEATS
                || isStep(before.custom(), load.custom());
    }

    private static int starting(OptionalInt milliseats) {
        return milliseats.orElse(0);
    }

    /** Both are sorted by name. */
    private static boolean isStep(List<CounterReading> before, List<CounterReading> now) {
        if (before.size() != now.size()) {
            return true;
        }
        for (int i = 0; i < now.size(); i++) {
            CounterReading one = before.get(i);
            CounterReading other = now.get(i);
            if (!one.counter().equals(other.counter())
                    || Math.abs(one.permille() - other.permille()) >= CUSTOM_STEP_PERMILLE) {
                return true;
            }
        }
        return false;
    }

    /** Whether the load would cover a seat in flight. */
    private static boolean coversMore(BrokerView view, Host host, HostLoad load) {
        SeatCount seats = view.seats(host.id());
        LogPosition before = host.status().load().reported();
        return seats.inFlight() > seats.pending()
                && view.sessionsOn(host.id()).stream()
                        .map(Session::status)
                        .flatMap(status -> status.confirmed().stream())
                        .anyMatch(confirmed ->
                                confirmed.compareTo(before) > 0 && confirmed.compareTo(load.covers()) <= 0);
    }

    private HostLoad load(BrokerView view, Heard heard) {
        HostPing ping = heard.ping();
        long measured = heard.nanoTime() - measuring.plus(WAY).toNanos();
        return new HostLoad(
                ping.host(),
                ping.incarnation(),
                ping.cpuPermille(),
                ping.memoryUsedBytes(),
                ping.memoryTotalBytes(),
                marks.appliedBy(measured),
                ping.custom(),
                OptionalInt.of(startingMilliseats(view, ping.host(), measured)),
                ping.processors(),
                ping.draining(),
                ping.logins());
    }

    /** The shortfall of the sessions that had been confirmed by then, against their full use. */
    private int startingMilliseats(BrokerView view, HostId host, long measured) {
        LogPosition settled = marks.appliedBy(measured - STARTING.toNanos());
        LogPosition covered = marks.appliedBy(measured);
        SeatCount seats = view.seats(host);
        boolean hasNobodyArrived = seats.taken() == seats.pending();
        if (hasNobodyArrived || settled.equals(covered)) {
            return 0;
        }
        long milliseats = 0;
        for (Session session : view.sessionsOn(host)) {
            Optional<LogPosition> confirmed = session.status().confirmed();
            if (confirmed.isPresent()
                    && confirmed.get().compareTo(settled) > 0
                    && confirmed.get().compareTo(covered) <= 0) {
                long age = measured - marks.knownSince(confirmed.get(), measured);
                milliseats += Math.max(0, MILLISEATS - MILLISEATS * age / STARTING.toNanos());
            }
        }
        return (int) Math.min(milliseats, Load.MAX_STARTING_MILLISEATS);
    }

    private void forgetGone(BrokerView view) {
        if (lastReportedAt.size() > view.hosts().size()) {
            Set<HostId> present = new HashSet<>();
            view.hosts().forEach(host -> present.add(host.id()));
            lastReportedAt.keySet().retainAll(present);
        }
    }
}
