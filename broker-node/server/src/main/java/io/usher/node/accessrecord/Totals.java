package io.usher.node.accessrecord;

import java.time.Duration;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sums events by one of their properties. Keeps only the rows of one page, so that its memory does not depend on the
 * length of the record. For one thread.
 */
public final class Totals {
    /** Further users are not counted as different ones. */
    private static final int MAX_USERS = 100_000;

    /** Further concurrent connections add no time. */
    static final int MAX_CONNECTIONS = 250_000;

    private static final Set<AccessKind> COUNTED = EnumSet.of(
            AccessKind.SIGN_IN,
            AccessKind.SIGN_IN_FAILED,
            AccessKind.SECOND_FACTOR_FAILED,
            AccessKind.LAUNCH,
            AccessKind.LAUNCH_REFUSED,
            AccessKind.LOGON_FAILED,
            AccessKind.CONNECT);

    private final RowKeys rowKeys;
    private final EventFilter filter;
    private final boolean isAboutResources;
    private final Optional<String> after;
    private final int limit;
    private final Map<String, Row> rows = new HashMap<>();
    private final TreeSet<String> keys = new TreeSet<>();
    private final Map<String, Integer> users = new HashMap<>();
    private final Map<String, Connection> connections = new HashMap<>();
    private final RepeatedLaunches repeats = new RepeatedLaunches();
    private final ResourcesInUse resources = new ResourcesInUse();
    private boolean hasMore;
    private boolean hasBegun;

    /** @param keys of the rows that get its time */
    private record Connection(List<String> keys, String user, long since) {}

    /** The sums of one user, group, resource, host or day. */
    public static final class Row {
        private final String key;
        private final Map<AccessKind, Long> counts = new EnumMap<>(AccessKind.class);
        private final BitSet users = new BitSet(0);
        private long connectedMillis;
        private long lastTime;

        private Row(String key) {
            this.key = key;
        }

        /** Empty for the events that have no such property. */
        public String key() {
            return key;
        }

        public long count(AccessKind kind) {
            return counts.getOrDefault(kind, 0L);
        }

        /** How many different users launched or connected. */
        public int users() {
            return users.cardinality();
        }

        /** The time of the connections that began in the row, or were open at the start of the period. */
        public Duration connected() {
            return Duration.ofMillis(connectedMillis);
        }

        public long lastTime() {
            return lastTime;
        }
    }

    /**
     * @param after the last key of the previous page
     * @param limit the most rows of the page
     */
    public Totals(RowKeys rowKeys, EventFilter filter, Optional<String> after, int limit) {
        this.rowKeys = rowKeys;
        this.filter = filter;
        this.after = after;
        this.limit = limit;
        isAboutResources = rowKeys.grouping() == RowKeys.Grouping.RESOURCE
                || !filter.resource().isEmpty();
    }

    EventFilter filter() {
        return filter;
    }

    /** The rows of the page, in order of key. */
    public List<Row> rows() {
        return rows.values().stream().sorted(Comparator.comparing(Row::key)).toList();
    }

    public boolean hasMore() {
        return hasMore;
    }

    /**
     * Takes the next event. One from before the period tells which connections are open at its start.
     *
     * @param isSelected whether it matches the filter, apart from the period
     */
    void add(Line line, boolean isSelected) {
        if (line.time() >= filter.startTime()) {
            begin();
        }
        AccessKind kind = line.kind();
        boolean isRepeat = repeats.take(line, kind);
        long time = Math.max(line.time(), filter.startTime());
        if (kind == AccessKind.CONNECT || kind == AccessKind.DISCONNECT || kind == AccessKind.SESSION_END) {
            end(line.session(), time);
        }
        boolean counts = hasBegun && !isRepeat && COUNTED.contains(kind);
        List<String> ofRows = isSelected && (counts || kind == AccessKind.CONNECT) ? rowKeys.of(line, time) : List.of();
        if (counts) {
            ofRows.forEach(key -> row(key).ifPresent(row -> count(line, kind, row)));
        }
        if (kind == AccessKind.CONNECT) {
            open(line, ofRows, time);
        }
        if (isAboutResources) {
            resources.take(line, kind, isSelected).ifPresent(failed -> handBack(line, failed, time));
        }
    }

    /** Counts the connections that are still open up to a time. */
    void finish(long time) {
        if (time > filter.startTime()) {
            begin();
        }
        List.copyOf(connections.keySet()).forEach(session -> end(session, time));
    }

    /** Counts the users who are connected at the start of the period. */
    private void begin() {
        if (!hasBegun) {
            hasBegun = true;
            connections.values().forEach(this::countUser);
        }
    }

    private void countUser(Connection connection) {
        connection
                .keys()
                .forEach(key -> row(key).ifPresent(row -> {
                    row.lastTime = connection.since();
                    addUser(row, connection.user());
                }));
    }

    private void open(Line line, List<String> ofRows, long time) {
        // Only the failure of an application can make a connection count that was not selected.
        if ((isAboutResources || !ofRows.isEmpty()) && connections.size() < MAX_CONNECTIONS) {
            connections.put(line.session(), new Connection(ofRows, line.user(), time));
        }
    }

    /** Returns whether the session had a connection. */
    private boolean end(String session, long time) {
        Connection ended = connections.remove(session);
        if (ended == null) {
            return false;
        }
        for (String key : ended.keys()) {
            Row row = rows.get(key);
            if (row != null) {
                row.connectedMillis += time - ended.since();
            }
        }
        return true;
    }

    private void handBack(Line line, ResourcesInUse.Use failed, long time) {
        if (end(line.session(), time)) {
            failed.former().filter(ResourcesInUse.Use::isSelected).ifPresent(former -> {
                Connection rest = new Connection(rowKeys.of(line, time, former.resource()), line.user(), time);
                connections.put(line.session(), rest);
                if (hasBegun) {
                    countUser(rest);
                }
            });
        }
    }

    private void count(Line line, AccessKind kind, Row row) {
        row.counts.merge(kind, (long) line.count(), Long::sum);
        row.lastTime = line.time();
        if (kind == AccessKind.LAUNCH || kind == AccessKind.CONNECT) {
            addUser(row, line.user());
        }
    }

    private void addUser(Row row, String user) {
        row.users.set(rowKeys.grouping() == RowKeys.Grouping.USER ? 0 : number(rowKeys.user(user)));
    }

    private int number(String user) {
        return users.size() < MAX_USERS
                ? users.computeIfAbsent(user, unknown -> users.size())
                : users.getOrDefault(user, MAX_USERS - 1);
    }

    /** A row that makes room for a smaller key never comes back, so the rows that stay have missed nothing. */
    private Optional<Row> row(String key) {
        Row known = rows.get(key);
        if (known != null) {
            return Optional.of(known);
        }
        if (after.isPresent() && key.compareTo(after.get()) <= 0) {
            return Optional.empty();
        }
        if (keys.size() == limit) {
            hasMore = true;
            if (key.compareTo(keys.last()) > 0) {
                return Optional.empty();
            }
            rows.remove(keys.pollLast());
        }
        keys.add(key);
        return Optional.of(rows.computeIfAbsent(key, Row::new));
    }
}
