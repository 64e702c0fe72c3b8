package io.usher.it.bench;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The minimum that a broker on a database has to do for an assignment: lock the host with the fewest sessions that no
 * other connection has locked, reserve a seat there, commit. It is one statement without a server in front of it, so
 * that only the database is measured.
 */
final class PostgresBroker implements Target {

    /**
     * Half as many as there are hosts, so that each finds one that is not locked. The database is fastest with these.
     */
    private static final int CONNECTIONS = 8;

    private static final int BATCH = 64;
    private static final int CONNECTIONS_FOR_BATCHES = 2;

    /** A measurement begins without sessions, as one of a site does. */
    private static final String TABLES = """
            CREATE TABLE IF NOT EXISTS host (id int PRIMARY KEY, sessions int NOT NULL, most int NOT NULL);
            CREATE TABLE IF NOT EXISTS session (
                id bigserial PRIMARY KEY, user_name text NOT NULL UNIQUE, host int NOT NULL REFERENCES host,
                request text NOT NULL);
            TRUNCATE session, host;
            INSERT INTO host SELECT i, 0, 1000000 FROM generate_series(1, 16) i
            """;

    private static final String ASSIGN = """
            WITH chosen AS (
                SELECT id FROM host WHERE sessions < most ORDER BY sessions, id LIMIT 1
                FOR UPDATE SKIP LOCKED),
            taken AS (
                UPDATE host SET sessions = sessions + 1 FROM chosen WHERE host.id = chosen.id RETURNING host.id)
            INSERT INTO session (user_name, host, request) SELECT ?, id, ? FROM taken RETURNING host
            """;

    /** Locks the emptiest half of the hosts, and deals the users out to them in turn. */
    private static final String ASSIGN_MANY = """
            WITH chosen AS (
                SELECT array_agg(id) AS ids FROM (
                    SELECT id FROM host WHERE sessions + 64 <= most ORDER BY sessions, id LIMIT 8
                    FOR UPDATE SKIP LOCKED) locked),
            seats AS (
                SELECT user_name, ids[1 + turn % cardinality(ids)] AS host, request
                FROM chosen, unnest(?::text[], ?::text[]) WITH ORDINALITY AS asked (user_name, request, turn)),
            taken AS (
                UPDATE host SET sessions = sessions + more
                FROM (SELECT host AS id, count(*) AS more FROM seats GROUP BY host) counted WHERE host.id = counted.id)
            INSERT INTO session (user_name, host, request) SELECT * FROM seats RETURNING host
            """;

    private final List<Connection> connections = new ArrayList<>();
    private final BlockingQueue<Done> waiting = new LinkedBlockingQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicLong users = new AtomicLong();
    private final int batch;

    private PostgresBroker(PostgresServer server, int connectionCount, int batch) {
        this.batch = batch;
        try {
            for (int i = 0; i < connectionCount; i++) {
                Connection connection = server.connect();
                connections.add(connection);
                PreparedStatement statement = connection.prepareStatement(batch == 1 ? ASSIGN : ASSIGN_MANY);
                threads.execute(() -> serve(statement));
            }
            try (Statement statement = connections.get(0).createStatement()) {
                statement.execute(TABLES);
            }
        } catch (SQLException e) {
            throw new IllegalStateException("cannot make the tables of the database", e);
        }
    }

    /** Returns a broker that commits a transaction for each user. */
    static PostgresBroker single(PostgresServer server) {
        return new PostgresBroker(server, CONNECTIONS, 1);
    }

    /** Returns a broker that seats up to 64 waiting users in one transaction. */
    static PostgresBroker batched(PostgresServer server) {
        return new PostgresBroker(server, CONNECTIONS_FOR_BATCHES, BATCH);
    }

    @Override
    public void ask(Done done) {
        waiting.add(done);
    }

    private void serve(PreparedStatement statement) {
        while (true) {
            List<Done> calls = new ArrayList<>();
            try {
                calls.add(waiting.take());
                waiting.drainTo(calls, batch - 1);
                assign(statement, calls.size());
                calls.forEach(Done::answered);
            } catch (SQLException e) {
                calls.forEach(call -> call.failed(e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void assign(PreparedStatement statement, int count) throws SQLException {
        String[] names = Stream.generate(() -> "user-" + users.incrementAndGet())
                .limit(count)
                .toArray(String[]::new);
        // The name serves as the request id as well.
        statement.setObject(1, batch == 1 ? names[0] : names);
        statement.setObject(2, batch == 1 ? names[0] : names);
        try (ResultSet seats = statement.executeQuery()) {
            for (String name : names) {
                if (!seats.next()) {
                    throw new SQLException("no host had a seat for " + name);
                }
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            for (Connection connection : connections) {
                connection.close();
            }
        } catch (SQLException e) {
            throw new IllegalStateException("cannot leave the database", e);
        }
    }
}
