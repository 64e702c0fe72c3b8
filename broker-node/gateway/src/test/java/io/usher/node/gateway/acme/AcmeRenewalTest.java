package io.usher.node.gateway.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.acme.AcmeState;
import io.usher.node.config.AcmeSettings;
import io.usher.node.gateway.acme.CertificateIssuer.RenewalWindow;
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
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
    private Response<ServerCertificate> answer = () -> issue(now);
    private Response<Optional<RenewalWindow>> window = Optional::empty;
    private final List<Optional<ServerCertificate>> replacements = new ArrayList<>();

    @TempDir
    private Path folder;

    private interface Response<T> {
        T get() throws AcmeException, GeneralSecurityException;
    }

    private final class Ca implements CertificateIssuer {
        @Override
        public ServerCertificate order(Optional<ServerCertificate> replaced)
                throws AcmeException, GeneralSecurityException {
            orders.add(Duration.between(START, now));
            replacements.add(replaced);
            return answer.get();
        }

        @Override
        public Optional<RenewalWindow> renewalWindow(ServerCertificate certificate)
                throws AcmeException, GeneralSecurityException {
            return window.get();
        }
    }

    private ServerCertificate issue(Instant from) throws GeneralSecurityException {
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

        try (AcmeRenewal renewal = new AcmeRenewal(state(directory), new Ca(), () -> now)) {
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

    @ParameterizedTest
    @CsvSource({"10, 9, 11", "63, 62, 64", "200, 67, 68"})
    void renewsInTheWindowOfTheCaUnlessThatIsTooLate(int suggested, int early, long due) throws Exception {
        look(Duration.ZERO, DIRECTORY);
        Optional<ServerCertificate> first = state(DIRECTORY).certificate();
        suggest(suggested);

        look(Duration.ofDays(early), DIRECTORY);
        look(Duration.ofDays(due), DIRECTORY);

        assertThat(orders).extracting(Duration::toDays).containsExactly(0L, due);
        assertThat(replacements).containsExactly(Optional.empty(), first);
    }

    @Test
    void renewsAlthoughRenewalInformationFails() {
        window = () -> {
            throw new AcmeException("not found");
        };
        List.of(0, 59, 60).forEach(day -> look(Duration.ofDays(day), DIRECTORY));

        assertThat(orders).extracting(Duration::toDays).containsExactly(0L, 60L);
    }

    @Test
    void doesNotFloodACaThatCallsEveryCertificateOverdue() {
        suggest(-2);
        try (AcmeRenewal renewal = new AcmeRenewal(state(DIRECTORY), new Ca(), () -> now)) {
            for (int hour = 0; hour < 8; hour++) {
                now = START.plus(Duration.ofHours(hour));
                renewal.tick();
            }
        }

        assertThat(orders).extracting(Duration::toHours).containsExactly(0L, 6L);
    }

    private void suggest(int day) {
        Instant start = START.plus(Duration.ofDays(day));
        window = () -> Optional.of(new RenewalWindow(start, start.plus(Duration.ofDays(1)), Optional.empty()));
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
        assertThat(state(DIRECTORY).failure().orElseThrow().problem()).contains("install one certificate on all");
    }

    @Test
    void doesNotFloodTheCaWhenItsOwnClockIsAhead() throws Exception {
        answer = () -> issue(now.minus(Duration.ofDays(80)));

        List.of(0, 2, 4).forEach(second -> look(Duration.ofSeconds(second), DIRECTORY));

        assertThat(orders).hasSize(1);
        assertThat(state(DIRECTORY).failure().orElseThrow().problem()).contains("clock");
    }
}
