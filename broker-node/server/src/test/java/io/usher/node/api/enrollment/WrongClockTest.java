package io.usher.node.api.enrollment;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.FoundSite;
import io.usher.core.command.RenewCertificate;
import io.usher.core.command.SetLogTime;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.security.JoinPurpose;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.Renewal;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.proto.v1.JoinToken;
import io.usher.proto.v1.RevokeCertificatesRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates in a site whose log time, or one of whose clocks, is wrong. */
class WrongClockTest {

    private static final Holder BOB = new Holder("bob", List.of(SiteAuthority.USERS), List.of());
    private static final String KEY = "a".repeat(64);

    private final LocalReplicatedBroker site =
            new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));

    private final TlsDirectory directory;
    private final SiteAuthority authority;

    WrongClockTest(@TempDir Path folder) throws IOException {
        directory = new TlsDirectory(folder);
        SiteAuthority.found(directory, "bremen", "b1", List.of("localhost"), Instant.now());
        authority = SiteAuthority.in(directory).orElseThrow();
        site.apply(new FoundSite(new SiteId("bremen"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-P42D", "-PT2H", "PT0S", "P1D", "P365D"})
    void aRevocationCoversEveryEarlierCertificateAndNoLaterOne(Duration ahead) throws Exception {
        begin(ahead);
        X509Certificate byClock = issue(new Permit(new Authority.Dates(Instant.now(), Instant.MAX, Optional.empty())));
        X509Certificate byLog = renew(site.now());

        revoke();
        X509Certificate later = renew(new LogTime(Long.MAX_VALUE));

        assertThat(List.of(byClock, byLog)).allMatch(this::isRevoked);
        assertThat(isRevoked(later)).isFalse();
        later.checkValidity();
    }

    @Test
    void aRevocationCoversWhatWasIssuedBeforeLogTimeWasSetBack() throws Exception {
        begin(Duration.ofDays(1));
        X509Certificate first = renew(site.now());
        site.elapse(Duration.ofDays(-1));
        site.apply(new SetLogTime(site.now()));
        renew(site.now());

        revoke();

        assertThat(isRevoked(first)).isTrue();
    }

    @Test
    void aBrokerRenewsWhatItIssuedToItselfWhileItsClockWasAhead() throws Exception {
        Instant now = Instant.now();
        Renewal.renewBroker(directory, authority, List.of(), now.plus(Duration.ofDays(365)));

        assertThat(Renewal.renewBroker(directory, authority, List.of(), now)).isTrue();

        PemFiles.readCertificates(directory.peerCertificate()).get(0).checkValidity();
        assertThat(Renewal.renewBroker(directory, authority, List.of(), Instant.EPOCH))
                .as("a clock from before the site")
                .isFalse();
    }

    private void begin(Duration ahead) {
        site.elapse(Duration.ofMillis(System.currentTimeMillis() - site.now().epochMillis())
                .plus(ahead));
        site.apply(new SetLogTime(site.now()));
    }

    private X509Certificate renew(LogTime presented) throws Exception {
        RenewCertificate command = new RenewCertificate(JoinPurpose.USER, "bob", KEY, presented, KEY, "");
        return issue(Permit.of(site.apply(command).reply(), Clock.systemUTC()));
    }

    private X509Certificate issue(Permit permit) throws Exception {
        String text = permit.issue(authority, Authority.newKeys().getPublic(), BOB, Purpose.CLIENT)
                .certificate();
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII)));
    }

    private void revoke() {
        site.apply(JoinTokenMapping.toCommand(
                RevokeCertificatesRequest.newBuilder()
                        .setPurpose(JoinToken.Purpose.PURPOSE_USER)
                        .setId("bob")
                        .build(),
                Instant.now()));
    }

    private boolean isRevoked(X509Certificate certificate) {
        LogTime issued = new LogTime(Authority.issuedAt(certificate).toEpochMilli());
        return site.read(
                        Freshness.STALE,
                        Deadline.after(Duration.ofSeconds(1)),
                        view -> view.roles().isRevoked(List.of("cn:bob", "ou:users"), issued))
                .toCompletableFuture()
                .join()
                .value();
    }
}
