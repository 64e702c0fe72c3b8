package io.usher.core.state.table;

import io.usher.core.model.LogTime;
import io.usher.core.model.pool.HourlyUse;
import io.usher.core.model.pool.HourlyUse.Occupancy;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.UsageHistory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The sessions and seats of each pool and of the site, counted as they change, and their history. Only an hour with a
 * change has a row, so that no entry in the log is needed when an hour ends.
 */
public final class UsageTable {

    private final Series site = new Series();
    private final SortedMap<PoolId, Series> pools = new TreeMap<>();
    private final List<Series> changed = new ArrayList<>();

    private static final class Series {
        private final Deque<HourlyUse> hours = new ArrayDeque<>();
        private Occupancy present = Occupancy.NONE;

        void record(long hour) {
            HourlyUse latest = hours.peekLast();
            Occupancy before = latest == null ? Occupancy.NONE : latest.last();
            if (present.equals(before)) {
                return;
            }
            boolean isSameHour = latest != null && latest.hour() == hour;
            hours.add((isSameHour ? hours.removeLast() : HourlyUse.steady(hour, before)).at(present));
            if (hours.size() > UsageHistory.HOURS) {
                hours.remove();
            }
        }
    }

    /** Counts sessions and seats that came, or went if negative. */
    public void add(PoolId pool, long sessions, long seats) {
        if (sessions != 0 || seats != 0) {
            Series series = series(pool);
            series.present = series.present.plus(sessions, seats);
            site.present = site.present.plus(sessions, seats);
            changed.add(series);
        }
    }

    /** Replaces the count of a pool. */
    public void set(PoolId pool, Occupancy counted) {
        Series series = series(pool);
        add(pool, counted.sessions() - series.present.sessions(), counted.seats() - series.present.seats());
        // Also without a difference: the site may have just begun to keep a history.
        changed.add(series);
    }

    /** Forgets a pool, which has no hosts. */
    public void remove(PoolId pool) {
        pools.remove(pool);
    }

    /**
     * To be called when all events of a command are written, so that a seat passing between users does not count as a
     * peak.
     *
     * @param isKept whether the site keeps a history
     */
    public void settle(LogTime now, boolean isKept) {
        if (isKept && !changed.isEmpty()) {
            long hour = now.epochMillis() / HourlyUse.HOUR_MILLIS;
            changed.forEach(series -> series.record(hour));
            site.record(hour);
        }
        changed.clear();
    }

    /** The history of a pool, or of the site. */
    public UsageHistory of(Optional<PoolId> pool) {
        Series series = pool.isEmpty() ? site : pools.get(pool.get());
        return new UsageHistory(pool, series == null ? List.of() : List.copyOf(series.hours));
    }

    /** The histories that are not empty: that of the site, then those of the pools in order of id. */
    public List<UsageHistory> image() {
        return Stream.concat(
                        Stream.of(Optional.<PoolId>empty()),
                        pools.keySet().stream().map(Optional::of))
                .map(this::of)
                .filter(history -> !history.changes().isEmpty())
                .toList();
    }

    /** Adds a history from an image. */
    public void restore(UsageHistory history) {
        history.pool().map(this::series).orElse(site).hours.addAll(history.changes());
    }

    private Series series(PoolId pool) {
        return pools.computeIfAbsent(pool, id -> new Series());
    }
}
