package io.usher.it.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The peer of the benchmark that keeps its sessions in PostgreSQL. */
class PostgresBrokerTest {

    private static final long LIMIT_SECONDS = 30;

    @TempDir
    private Path folder;

    @Test
    void seatsAUserElsewhereWhileTheEmptiestHostIsLocked() throws Exception {
        assumeTrue(PostgresServer.isInstalled(), "PostgreSQL is not installed");
        try (PostgresServer server = PostgresServer.start(folder.resolve("postgres.log"));
                PostgresBroker broker = PostgresBroker.single(server);
                Connection other = server.connect();
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("SELECT id FROM host WHERE id = 1 FOR UPDATE");

            ask(broker).get(LIMIT_SECONDS, TimeUnit.SECONDS);

            try (ResultSet hosts = statement.executeQuery("SELECT host FROM session")) {
                assertThat(hosts.next()).isTrue();
                assertThat(hosts.getInt(1)).isEqualTo(2);
            }
            other.rollback();
        }
    }

    @Test
    void batchesSeatEveryUserOnceAndCountThemOnTheirHosts() throws Exception {
        assumeTrue(PostgresServer.isInstalled(), "PostgreSQL is not installed");
        try (PostgresServer server = PostgresServer.start(folder.resolve("postgres.log"));
                PostgresBroker broker = PostgresBroker.batched(server);
                Connection other = server.connect();
                Statement statement = other.createStatement()) {
            CompletableFuture.allOf(
                            Stream.generate(() -> ask(broker)).limit(500).toArray(CompletableFuture<?>[]::new))
                    .get(LIMIT_SECONDS, TimeUnit.SECONDS);

            try (ResultSet found = statement.executeQuery("""
                    SELECT count(*), count(DISTINCT xmin::text), (SELECT sum(sessions) FROM host) FROM session
                    """)) {
                assertThat(found.next()).isTrue();
                assertThat(found.getInt(1)).as("sessions").isEqualTo(500);
                assertThat(found.getInt(2)).as("transactions").isBetween(8, 499);
                assertThat(found.getInt(3)).as("seats taken").isEqualTo(500);
            }
        }
    }

    private static CompletableFuture<Void> ask(PostgresBroker broker) {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        broker.ask(new Target.Done() {
            @Override
            public void answered() {
                answer.complete(null);
            }

            @Override
            public void failed(Throwable cause) {
                answer.completeExceptionally(cause);
            }
        });
        return answer;
    }
}
