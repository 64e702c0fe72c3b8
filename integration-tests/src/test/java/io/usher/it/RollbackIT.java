package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.cluster.CommandResult;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.proto.v1.HostMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The only broker goes back to a copy of its storage, as with a snapshot of its VM. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@Stories
class RollbackIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Workspace site;
    private final TestCluster cluster;
    private final ServerProcess broker;

    RollbackIT(Workspace site) {
        this.site = site;
        cluster = site.start(TestCluster.aCluster().withBrokers(1));
        broker = cluster.awaitPrimary();
    }

    @Test
    void aHostThatWasOffAtTheRollbackGoesBackToItsOwnerAndToNobodyElse() throws IOException {
        Path sessions = Files.writeString(site.folder().resolve("sessions"), "");
        usher("pool create desks --dedicated user");
        usher("resource create desk --kind desktop --pool desks");
        AgentProcess agent = site.keep(AgentProcess.reading(cluster, site.folder(), "d1", "desks", sessions));
        awaitOutput("host list", "UP");
        Path snapshot = takeSnapshot();

        usher("binding create d1 --pool desks --user anna");
        Files.writeString(sessions, "{\"key\":\"7\",\"user\":\"anna\",\"state\":\"active\"}\n");
        Waiting.until("the agent has recorded its owner", TIMEOUT, () -> hasRecorded("anna"));
        agent.kill();
        Files.writeString(sessions, "");
        rollBack(snapshot);
        assertThat(usher("binding list")).doesNotContain("anna");

        site.keep(AgentProcess.reading(cluster, site.folder(), "d1", "desks", sessions));
        awaitOutput("binding list", "anna");

        usher("binding delete d1 --yes");
        assertThat(attempt("assign --user bob desk").output()).contains("not_reset: 1");
        assertThat(usher("host list")).contains("held (files of user anna)");
        assertThat(usher("host get d1")).contains("usher binding delete d1 --cleaned");
        usher("binding delete d1 --cleaned --yes");
        assertThat(usher("assign --user bob desk")).contains("d1");
    }

    private Path takeSnapshot() throws IOException {
        Path snapshot = site.folder().resolve("snapshot");
        broker.kill();
        try (Stream<Path> files = Files.walk(broker.storage())) {
            for (Path file : files.toList()) {
                Files.copy(
                        file, snapshot.resolve(broker.storage().relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        broker.start();
        cluster.awaitPrimary();
        return snapshot;
    }

    private void rollBack(Path snapshot) throws IOException {
        broker.kill();
        Files.move(broker.storage(), site.folder().resolve("lost"));
        Files.move(snapshot, broker.storage());
        broker.start();
        cluster.awaitPrimary();
    }

    private boolean hasRecorded(String owner) {
        Path record = site.folder().resolve("use");
        try {
            return Files.exists(record)
                    && HostMemory.parseFrom(Files.readAllBytes(record))
                            .getOwner()
                            .getUser()
                            .equals(owner);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitOutput(String command, String text) {
        Waiting.until(command + " shows " + text, TIMEOUT, () -> usher(command).contains(text));
    }

    private String usher(String command) {
        CommandResult result = attempt(command);
        assertThat(result.status()).as("%s: %s", command, result.output()).isZero();
        return result.output();
    }

    private CommandResult attempt(String command) {
        return cluster.run(broker, command.split(" "));
    }
}
