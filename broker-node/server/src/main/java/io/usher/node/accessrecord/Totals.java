package io.usher.node.accessrecord;

import io.usher.core.model.security.NameForm;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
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
    private static final int MAX_CONNECTIONS = 250_000;

    private static final Set<AccessKind> COUNTED = EnumSet.of(
            AccessKind.SIGN_IN,
            AccessKind.SIGN_IN_FAILED,
            AccessKind.SECOND_FACTOR_FAILED,
            AccessKind.LAUNCH,
            AccessKind.LAUNCH_REFUSED,
            AccessKind.LOGON_FAILED,
            AccessKind.CONNECT);

    private final Grouping grouping;
    private final NameForm names;
    private final ZoneId zone;
    private final Optional<String> after;
    private final int limit;
    private final Map<String, Row> rows = new HashMap<>();
    private final TreeSet<String> keys = new TreeSet<>();
    private final Map<String, Integer> users = new HashMap<>();
    private final Map<String, Connection> connections = new HashMap<>();
    private final Map<String, Earlier> earlier = new HashMap<>();
    private final RepeatedLaunches repeats = new RepeatedLaunches();
    private boolean hasMore;
    private String day = "";
    private long dayEnd;

    /** What a row stands for. */
    public enum Grouping {
        USER,
        RESOURCE,
        HOST,
        DAY
    }

    private record Connection(Row row, long since) {}

    /** A connection from before the period, with the key of its row. */
    private record Earlier(String key, String user) {}

    /** The sums of one user, resource, host or day. */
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

        /** How many different users signed in, launched or connected. */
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
     * @param zone in which days begin
     * @param after the last key of the previous page
     * @param limit the most rows of the page
     */
    public Totals(Grouping grouping, NameForm names, ZoneId zone, Optional<String> after, int limit) {
        this.grouping = grouping;
        this.names = names;
        this.zone = zone;
        this.after = after;
        this.limit = limit;
    }

    /** The rows of the page, in order of key. */
    public List<Row> rows() {
        return rows.values().stream().sorted(Comparator.comparing(Row::key)).toList();
    }

    public boolean hasMore() {
        return hasMore;
    }

    /** Takes an event from before the start of the period, to learn which connections are open then. */
    void addEarlier(Line line, EventFilter filter, long start) {
        AccessKind kind = line.kind();
        repeats.take(line, kind);
        if (endsConnection(kind)) {
            earlier.remove(line.session());
        }
        if (kind == AccessKind.CONNECT && earlier.size() < MAX_CONNECTIONS && filter.matches(line)) {
            key(line, start).ifPresent(key -> earlier.put(line.session(), new Earlier(key, line.user())));
        }
    }

    /**
     * Counts the users and the time of those connections from the start of the period on. Only the first call has any.
     */
    void carryOver(long start) {
        if (earlier.isEmpty()) {
            return;
        }
        earlier.forEach((session, open) -> row(open.key()).ifPresent(row -> {
            row.lastTime = start;
            addUser(row, open.user());
            connections.put(session, new Connection(row, start));
        }));
        earlier.clear();
    }

    private static boolean endsConnection(AccessKind kind) {
        return kind == AccessKind.CONNECT || kind == AccessKind.DISCONNECT || kind == AccessKind.SESSION_END;
    }

    /** @param isSelected false for an event that counts only as the end of a connection */
    void add(Line line, boolean isSelected) {
        AccessKind kind = line.kind();
        boolean isRepeat = repeats.take(line, kind);
        if (endsConnection(kind) && !connections.isEmpty()) {
            Connection ended = connections.remove(line.session());
            if (ended != null) {
                end(ended, line.time());
            }
        }
        if (isSelected && !isRepeat && COUNTED.contains(kind)) {
            key(line, line.time()).flatMap(this::row).ifPresent(row -> count(line, kind, row));
        }
    }

    /** Counts the connections that are still open up to a time. */
    void endConnections(long time) {
        connections.values().forEach(open -> end(open, time));
        connections.clear();
    }

    private static void end(Connection connection, long time) {
        connection.row().connectedMillis += time - connection.since();
    }

    private void count(Line line, AccessKind kind, Row row) {
        row.counts.merge(kind, (long) line.count(), Long::sum);
        row.lastTime = line.time();
        if (kind != AccessKind.SIGN_IN && kind != AccessKind.LAUNCH && kind != AccessKind.CONNECT) {
            return;
        }
        addUser(row, line.user());
        if (kind == AccessKind.CONNECT && connections.size() < MAX_CONNECTIONS) {
            connections.put(line.session(), new Connection(row, line.time()));
        }
    }

    private void addUser(Row row, String user) {
        row.users.set(grouping == Grouping.USER ? 0 : number(names.user(user)));
    }

    private int number(String user) {
        return users.size() < MAX_USERS
                ? users.computeIfAbsent(user, unknown -> users.size())
                : users.getOrDefault(user, MAX_USERS - 1);
    }

    /** Sign-ins have no resource and no host, and make no row there. */
    private Optional<String> key(Line line, long time) {
        return switch (grouping) {
            case USER -> Optional.of(names.user(line.user()));
            case RESOURCE -> Optional.of(line.resource()).filter(id -> !id.isEmpty());
            case HOST -> Optional.of(line.host()).filter(id -> !id.isEmpty());
            case DAY -> Optional.of(dayOf(time));
        };
    }

    /** Times never go back in the record. */
    private String dayOf(long time) {
        if (time >= dayEnd) {
            LocalDate date = LocalDate.ofInstant(Instant.ofEpochMilli(time), zone);
            day = date.toString();
            dayEnd = date.plusDays(1).atStartOfDay(zone).toInstant().toEpochMilli();
        }
        return day;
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
