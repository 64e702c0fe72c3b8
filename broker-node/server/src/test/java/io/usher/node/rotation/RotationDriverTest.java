package io.usher.node.rotation;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.FoundSite;
import io.usher.core.command.StartRotation;
import io.usher.core.model.authority.Rotation;
import io.usher.core.model.authority.RotationPhase;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.pki.AuthorityCopy;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three brokers with their own files share one log, and each step is taken by a new driver. */
class RotationDriverTest {

    private static final BrokerId FIRST = new BrokerId("b1");
    private static final BrokerId SECOND = new BrokerId("b2");
    private static final BrokerId THIRD = new BrokerId("b3");

    private final LocalReplicatedBroker log =
            new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
    private final Map<BrokerId, LocalRotation> members = new TreeMap<>();
    private final Set<BrokerId> down = new HashSet<>();

    @TempDir
    private Path folder = Path.of("");

    private String oldKey = "";

    @BeforeEach
    void start() throws IOException {
        SiteAuthority.found(directory(FIRST), "bremen", "b1", List.of("b1.example"), Instant.now());
        oldKey = Files.readString(directory(FIRST).authorityKey());
        for (BrokerId other : List.of(SECOND, THIRD)) {
            Path copy = Files.createDirectories(directory(other).path());
            try (Stream<Path> files = Files.list(directory(FIRST).path())) {
                for (Path file : files.toList()) {
                    Files.copy(file, copy.resolve(file.getFileName()));
                }
            }
        }
        List.of(FIRST, SECOND, THIRD).forEach(this::restart);
        log.apply(new FoundSite(new SiteId("bremen"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        log.apply(new StartRotation());
    }

    private TlsDirectory directory(BrokerId broker) {
        return new TlsDirectory(folder.resolve(broker.value()));
    }

    private void restart(BrokerId broker) {
        members.put(broker, new LocalRotation(log, directory(broker), Runnable::run));
    }

    private LocalRotation local(BrokerId broker) {
        return Objects.requireNonNull(members.get(broker));
    }

    private void lead(BrokerId primary, int steps) {
        RotatingBrokers brokers = new RotatingBrokers() {
            @Override
            public List<BrokerId> members() {
                return List.copyOf(members.keySet());
            }

            @Override
            public CompletionStage<BrokerProgress> complete(BrokerId broker, Optional<AuthorityCopy> keys) {
                return down.contains(broker)
                        ? CompletableFuture.failedFuture(new IOException("no answer"))
                        : local(broker).complete(keys);
            }
        };
        for (int step = 0; step < steps; step++) {
            new RotationDriver(log, local(primary), brokers, () -> true, () -> true).tick();
        }
    }

    private Rotation rotation() {
        return log.read(
                        Freshness.STALE,
                        Deadline.after(Duration.ofSeconds(10)),
                        view -> view.security().rotations().latest())
                .toCompletableFuture()
                .join()
                .value()
                .orElseThrow();
    }

    private void assertDone() throws IOException {
        assertThat(rotation().phase()).isEqualTo(RotationPhase.DONE);
        String key = Files.readString(directory(SECOND).authorityKey());
        assertThat(key).isNotEqualTo(oldKey);
        for (BrokerId member : members.keySet()) {
            assertThat(directory(member).authorityKey()).hasContent(key);
            assertThat(TrustedAuthorities.in(directory(member)).forClients()).hasSize(1);
        }
    }

    @Test
    void goesOnWhenEveryBrokerRestartsAndAnotherLeadsAfterEachStep() throws IOException {
        lead(FIRST, 2);
        for (BrokerId primary : List.of(SECOND, THIRD, FIRST, SECOND, THIRD)) {
            List.of(FIRST, SECOND, THIRD).forEach(this::restart);
            lead(primary, 1);
        }

        assertDone();
    }

    @Test
    void createsOtherAuthoritiesIfTheKeysAreLostWithThePrimary() throws IOException {
        lead(FIRST, 1);
        var lost = rotation().authorities().orElseThrow();
        members.remove(FIRST);

        lead(SECOND, 7);

        assertThat(rotation().authorities().orElseThrow()).isNotEqualTo(lost);
        assertDone();
    }

    @Test
    void waitsForABrokerThatIsDown() throws IOException {
        lead(FIRST, 3);
        down.add(THIRD);
        lead(FIRST, 3);
        assertThat(rotation().phase()).isEqualTo(RotationPhase.BROKERS);

        down.clear();
        lead(FIRST, 4);

        assertDone();
    }
}
