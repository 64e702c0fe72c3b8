package io.usher.node.api.enrollment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Timestamps;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.usher.core.command.CreateJoinToken;
import io.usher.core.command.FoundSite;
import io.usher.core.command.RenewCertificate;
import io.usher.core.command.RevokeCertificates;
import io.usher.core.command.UpdateSecuritySettings;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.JoinTokenSettings;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SecuritySettings;
import io.usher.node.api.Errors;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.AccountQuotas.Quota;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.ApiServerSettings.Tls;
import io.usher.node.api.server.Health;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.pki.CertificateRequest;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.proto.v1.EnrollRequest;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.RenewCertificateRequest;
import io.usher.proto.v1.RenewCertificateResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Alice renews her certificate at a broker whose own role table never hears of a revocation. */
class RenewalTest {

    private final LocalReplicatedBroker site =
            new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));

    private KeyPair keys;
    private ApiServer server;
    private ManagedChannel channel;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        TlsDirectory own = new TlsDirectory(folder);
        SiteAuthority.found(own, "bremen", "b1", List.of("localhost"), Instant.now());
        keys = OwnKeys.in(own.clientKey());
        Holder alice = new Holder("alice", List.of(SiteAuthority.USERS), List.of());
        SiteAuthority authority = SiteAuthority.in(own).orElseThrow();
        PemFiles.replace(
                own.clientCertificate(),
                authority
                        .certify(keys.getPublic(), alice, Purpose.CLIENT, Instant.now())
                        .certificate());
        site.apply(new FoundSite(new SiteId("bremen"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        Calls calls = new Calls(site, new Headers(new BrokerId("b1"), () -> 1), ApiSettings.DEFAULTS);
        OwnSite names = new OwnSite(new SiteId("bremen"), new BrokerId("b1"), "localhost:7400", List.of());
        server = ApiServer.start(
                new ApiServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        Optional.of(new Tls(own.apiCertificate(), own.apiKey(), Optional.of(own.authority()))),
                        1 << 20),
                new Health(),
                new Authorization(() -> RoleTable.EMPTY, List.of()),
                List.of(new EnrollmentGrpc(calls, Optional.of(own), names, Clock.systemUTC())));
        channel = Grpc.newChannelBuilderForAddress(
                        "localhost",
                        server.port(),
                        TlsChannelCredentials.newBuilder()
                                .trustManager(own.authority().toFile())
                                .keyManager(
                                        own.clientCertificate().toFile(),
                                        own.clientKey().toFile())
                                .build())
                .build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.close();
    }

    private void setLogTime(Instant time) {
        site.elapse(Duration.ofMillis(time.toEpochMilli() - site.now().epochMillis()));
    }

    private RenewCertificateResponse renew() {
        return EnrollmentServiceGrpc.newBlockingStub(channel)
                .renewCertificate(RenewCertificateRequest.newBuilder()
                        .setCertificateRequest(ByteString.copyFrom(CertificateRequest.of(keys)))
                        .build());
    }

    @Test
    void aLaggingBrokerDoesNotRenewARevokedCertificate() {
        setLogTime(Instant.now());
        assertThat(renew().getCertificate()).contains("BEGIN CERTIFICATE");

        site.apply(new RevokeCertificates("cn:alice", "ou:users"));

        assertThat(Errors.of(this::renew).reason()).isEqualTo("CERTIFICATE_REVOKED");
    }

    @Test
    void aPersonCannotRenewWithoutEnd() {
        for (int i = 0; i < Quota.CERTIFICATES.burst(); i++) {
            renew();
        }

        assertThat(Errors.of(this::renew).reason()).isEqualTo("TOO_MANY_REQUESTS");
    }

    @Test
    void aUsedUpJoinTokenCannotBePresentedWithoutEnd() {
        setLogTime(Instant.now());
        ByteString secret = ByteString.copyFromUtf8("secret");
        JoinTokenSettings once =
                new JoinTokenSettings(JoinPurpose.GATEWAY, Optional.empty(), Optional.empty(), List.of(), 1);
        var created = site.apply(
                new CreateJoinToken(once, JoinTokenMapping.hex(JoinTokenMapping.sha256(secret)), Optional.empty()));
        EnrollRequest.Builder request = EnrollRequest.newBuilder()
                .setJoinToken("joinTokens/" + created.position())
                .setSecret(secret)
                .setCertificateRequest(ByteString.copyFrom(CertificateRequest.of(keys)));
        var enrollments = EnrollmentServiceGrpc.newBlockingStub(channel);
        enrollments.enroll(request.setId("g1").build());
        EnrollRequest again = request.setId("g2").build();

        for (int i = 0; i < Quota.CERTIFICATES.burst(); i++) {
            Errors.of(() -> enrollments.enroll(again));
        }

        assertThat(Errors.of(() -> enrollments.enroll(again)).reason()).isEqualTo("TOO_MANY_REQUESTS");
    }

    @Test
    void theLastCertificateOfALoginEnds365DaysAfterIt() {
        Instant login = Instant.now().minus(Duration.ofDays(360));
        setLogTime(login);
        site.apply(new UpdateSecuritySettings(
                Optional.empty(),
                new SecuritySettings(true, false, Duration.ofHours(1), Duration.ZERO, 1, "", SecondFactorPolicy.OFF)));
        String key = JoinRequest.sha256(keys.getPublic());
        site.apply(new RenewCertificate(JoinPurpose.USER, "alice", key, site.now(), key, ""));
        setLogTime(Instant.now());

        assertThat(Timestamps.toSeconds(renew().getExpireTime()))
                .isEqualTo(login.plus(Duration.ofDays(365)).getEpochSecond());

        site.elapse(Duration.ofDays(6));
        assertThat(Errors.of(this::renew).reason()).isEqualTo("LOGIN_EXPIRED");
    }
}
