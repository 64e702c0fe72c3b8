package io.usher.node.gateway.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.acme.AcmeState;
import io.usher.node.config.AcmeSettings;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.Holder;
import io.usher.node.pki.Purpose;
import io.usher.node.tls.PortalFiles;
import io.usher.node.tls.ServerCertificate;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.toolbox.JSON;

/** When a gateway orders. It is restarted before every look, so all that counts is on disk. No CA is contacted. */
class AcmeRenewalTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final URI DIRECTORY = URI.create("https://ca.invalid/directory");

    private final Authority authority =
            Authority.create("CA", START.minus(Duration.ofDays(100)), Duration.ofDays(3_650));
    private final List<Duration> orders = new ArrayList<>();
    private Instant now = START;
    private Callable<ServerCertificate> answer = () -> issue(now);

    @TempDir
    private Path folder;

    private ServerCertificate issue(Instant from) throws Exception {
        Holder holder = new Holder("desk", List.of(), List.of("desk.example"));
        Credentials issued = authority.issue(holder, Purpose.SERVER, from, Duration.ofDays(90));
        return ServerCertificate.of(List.of(issued.certificate()), issued.key());
    }

    private AcmeState state(URI directory) {
        return new AcmeState(
                new PortalFiles(folder),
                new AcmeSettings(directory, List.of("desk.example"), Optional.empty(), Optional.empty()));
    }

    private void look(Duration sinceStart, URI directory) {
        now = START.plus(sinceStart);
        Callable<ServerCertificate> order = () -> {
            orders.add(sinceStart);
            return answer.call();
        };
        try (AcmeRenewal renewal = new AcmeRenewal(state(directory), order, () -> now)) {
            renewal.tick();
        }
    }

    @Test
    void renewsAtTwoThirdsOfTheLifetime() throws Exception {
        List.of(0, 1, 59, 60, 61).forEach(day -> look(Duration.ofDays(day), DIRECTORY));

        assertThat(orders).extracting(Duration::toDays).containsExactly(0L, 60L);
        assertThat(Files.getPosixFilePermissions(new PortalFiles(folder).acme()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void ordersAtOnceFromAnotherCa() {
        look(Duration.ZERO, DIRECTORY);
        look(Duration.ofMinutes(1), DIRECTORY.resolve("/other"));

        assertThat(orders).hasSize(2);
    }

    @Test
    void backsOffAndKeepsItsCertificateUntilAnOrderSucceeds() throws Exception {
        look(Duration.ofDays(-70), DIRECTORY);
        Optional<ServerCertificate> first = state(DIRECTORY).certificate();
        orders.clear();
        answer = () -> {
            throw new AcmeException("no\nway\u001b");
        };

        for (int minute = 0; minute <= 740; minute += 2) {
            look(Duration.ofMinutes(minute), DIRECTORY);
        }

        assertThat(orders)
                .extracting(Duration::toMinutes)
                .containsExactly(0L, 2L, 6L, 14L, 30L, 62L, 126L, 254L, 494L, 734L);
        assertThat(state(DIRECTORY).certificate()).isPresent().isEqualTo(first);
        assertThat(state(DIRECTORY).failure().orElseThrow().problem()).isEqualTo("no way ");
        answer = () -> issue(now);
        look(Duration.ofDays(1), DIRECTORY);
        assertThat(state(DIRECTORY).failure()).isEmpty();
        assertThat(state(DIRECTORY).certificate()).isNotEqualTo(first);
    }

    @Test
    void waitsAsLongAsARateLimitSays() throws Exception {
        Problem problem =
                new Problem(JSON.parse("{\"type\": \"urn:ietf:params:acme:error:rateLimited\"}"), DIRECTORY.toURL());
        answer = () -> {
            throw new AcmeRateLimitedException(problem, START.plus(Duration.ofHours(30)), List.of());
        };

        List.of(0, 29, 30).forEach(hour -> look(Duration.ofHours(hour), DIRECTORY));

        assertThat(orders).extracting(Duration::toHours).containsExactly(0L, 30L);
    }

    @Test
    void doesNotFloodTheCaWhenItsOwnClockIsAhead() throws Exception {
        answer = () -> issue(now.minus(Duration.ofDays(80)));

        List.of(0, 2, 4).forEach(second -> look(Duration.ofSeconds(second), DIRECTORY));

        assertThat(orders).hasSize(1);
        assertThat(state(DIRECTORY).failure().orElseThrow().problem()).contains("clock");
    }
}
