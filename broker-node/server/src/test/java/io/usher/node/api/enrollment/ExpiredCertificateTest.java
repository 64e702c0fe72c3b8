package io.usher.node.api.enrollment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.usher.core.command.CreatePool;
import io.usher.core.command.FoundSite;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.RemoveHost;
import io.usher.core.command.RenewCertificate;
import io.usher.core.command.RevokeCertificates;
import io.usher.core.command.SetLogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.security.SecurityWarnings;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.ApiServerSettings.Tls;
import io.usher.node.api.server.Health;
import io.usher.node.condition.Condition;
import io.usher.node.config.Address;
import io.usher.node.enrollment.CertificateRenewal;
import io.usher.node.enrollment.EnrollmentException;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.wire.KnownBrokersFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Machines that were switched off until their certificates had expired ask for new ones. */
class ExpiredCertificateTest {
    private static final HostId H1 = new HostId("h1");

    private final LocalReplicatedBroker site =
            new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
    private final Instant today = Instant.now();

    @TempDir
    private Path folder;

    private SiteAuthority authority;
    private ApiServer server;

    @BeforeEach
    void start() throws IOException {
        TlsDirectory own = new TlsDirectory(folder.resolve("b1"));
        SiteAuthority.found(own, "bremen", "b1", List.of("127.0.0.1"), today);
        authority = SiteAuthority.in(own).orElseThrow();
        site.apply(new FoundSite(new SiteId("bremen"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        Calls calls = new Calls(site, new Headers(new BrokerId("b1"), () -> 1), ApiSettings.DEFAULTS);
        OwnSite names = new OwnSite(new SiteId("bremen"), new BrokerId("b1"), "127.0.0.1:7400", List.of());
        server = ApiServer.start(
                new ApiServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        Optional.of(new Tls(own.apiCertificate(), own.apiKey(), Optional.of(own.authority()), false)),
                        1 << 20),
                new Health(),
                new Authorization(() -> RoleTable.EMPTY, List.of()),
                List.of(new EnrollmentGrpc(calls, Optional.of(own), names, Clock.systemUTC())));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aKnownKeyIsRenewedAndTheStatusWarnsUntilThen() throws Exception {
        TlsDirectory host = enrolled(JoinPurpose.HOST, "h1", 100);
        TlsDirectory gateway = enrolled(JoinPurpose.GATEWAY, "g1", 100);
        register();
        daysAgo(0);
        assertThat(warnings())
                .contains("hosts with an expired certificate: h1;", "gateways with an expired certificate: g1;");

        for (TlsDirectory machine : List.of(host, gateway)) {
            renew(machine);
            assertThat(PemFiles.readCertificates(machine.clientCertificate())
                            .get(0)
                            .getNotAfter())
                    .isInTheFuture();
        }
        assertThat(warnings()).isEmpty();
    }

    @Test
    void theLearnedBrokersRenewWhenTheConfiguredOnesAreGone() throws Exception {
        TlsDirectory host = enrolled(JoinPurpose.HOST, "h1", 70);
        daysAgo(0);
        KnownBrokersFile.in(host).keep(List.of("no address", "127.0.0.1:" + server.port()));

        assertThat(renewal(host, List.of()).renewIfDue(today)).isTrue();
    }

    @Test
    void aRevokedKeyStaysOutAlsoAfterItsRevocationIsDropped() throws Exception {
        TlsDirectory host = enrolled(JoinPurpose.HOST, "h1", 200);
        register();
        site.apply(new RevokeCertificates("cn:h1", "ou:agents"));
        daysAgo(0);
        assertThat(warnings()).contains("hosts with a revoked certificate: h1;").doesNotContain("expired");
        assertRefused(host, "has been revoked");

        for (int other = 0; other < Limits.REVOKED_HOLDERS / 2; other++) {
            site.apply(new RevokeCertificates("cn:u" + other, "ou:users"));
        }

        assertThat(read(BrokerView::roles).revoked())
                .noneMatch(holder -> holder.name().equals("cn:h1"));
        assertRefused(host, "run 'usher host join'");
    }

    @Test
    void aRemovedHostStaysOut() throws Exception {
        TlsDirectory host = enrolled(JoinPurpose.HOST, "h1", 100);
        register();
        daysAgo(99);
        site.apply(new MarkHostLost(H1, read(view -> view.host(H1).orElseThrow().incarnation()), Duration.ofDays(1)));
        site.apply(new RemoveHost(H1));
        daysAgo(0);

        assertRefused(host, "run 'usher host join'");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void everybodyElseNeedsAToken() throws Exception {
        TlsDirectory discarded = enrolled(JoinPurpose.GATEWAY, "g1", 460);
        TlsDirectory person = enrolled(JoinPurpose.USER, "alice", 100);
        TlsDirectory withOtherKey = enrolled(JoinPurpose.HOST, "h1", 100);
        Files.delete(withOtherKey.clientKey());
        TlsDirectory unrecorded = certified(JoinPurpose.HOST, "h2", authority, 100);
        enrolled(JoinPurpose.HOST, "h3", 100);
        TlsDirectory fromBeforeItsJoin = certified(JoinPurpose.HOST, "h3", authority, 101);
        TlsDirectory elsewhere = new TlsDirectory(folder.resolve("elsewhere"));
        SiteAuthority.found(elsewhere, "bremen", "b1", List.of("127.0.0.1"), today);
        enrolled(JoinPurpose.HOST, "h4", 100);
        TlsDirectory ofAnotherCa =
                certified(JoinPurpose.HOST, "h4", SiteAuthority.in(elsewhere).orElseThrow(), 100);
        daysAgo(0);

        assertRefused(discarded, "run 'usher gateway join'");
        // A person's renewal has little time, so on a busy machine it may end before the answer.
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertRefused(person, "'usher token create user alice'"));
        for (TlsDirectory host : List.of(withOtherKey, unrecorded, fromBeforeItsJoin, ofAnotherCa)) {
            assertRefused(host, "run 'usher host join'");
        }
    }

    private void assertRefused(TlsDirectory holder, String text) {
        assertThatThrownBy(() -> renew(holder))
                .isInstanceOf(EnrollmentException.class)
                .hasMessageContaining(text);
    }

    private void renew(TlsDirectory holder) throws IOException {
        assertThat(renewal(holder, List.of(new Address("127.0.0.1", server.port())))
                        .renewIfDue(today))
                .isTrue();
    }

    private static CertificateRenewal renewal(TlsDirectory holder, List<Address> configured) {
        return new CertificateRenewal(holder.path(), configured, Optional.empty());
    }

    private TlsDirectory enrolled(JoinPurpose purpose, String name, int days) throws IOException {
        daysAgo(days);
        TlsDirectory files = certified(purpose, name, authority, days);
        String key = JoinRequest.sha256(OwnKeys.in(files.clientKey()).getPublic());
        site.apply(new RenewCertificate(purpose, name, key, site.now(), key, ""));
        return files;
    }

    private TlsDirectory certified(JoinPurpose purpose, String name, SiteAuthority issuer, int days)
            throws IOException {
        TlsDirectory files = new TlsDirectory(folder.resolve(name));
        PemFiles.makeDirectory(files.path());
        PublicKey key = OwnKeys.in(files.clientKey()).getPublic();
        Holder holder = new Holder(name, List.of(purpose.unit().substring("ou:".length())), List.of());
        PemFiles.replace(
                files.clientCertificate(),
                issuer.certify(key, holder, Purpose.CLIENT, today.minus(Duration.ofDays(days)))
                        .certificate());
        PemFiles.replace(files.authority(), Files.readString(folder.resolve("b1/ca.crt")));
        return files;
    }

    private void register() {
        PoolId office = new PoolId("office");
        site.apply(new CreatePool(office, "", PoolSettings.DEFAULTS));
        site.apply(new RegisterHost(H1, office, "agent", "h1:3389", HostSettings.DEFAULTS));
    }

    private void daysAgo(int days) {
        site.elapse(Duration.ofMillis(
                today.minus(Duration.ofDays(days)).toEpochMilli() - site.now().epochMillis()));
        // Any command moves log time.
        site.apply(new SetLogTime(site.now()));
    }

    private String warnings() {
        return String.join("\n", Condition.texts(read(SecurityWarnings::of)));
    }

    private <T> T read(Function<BrokerView, T> query) {
        return site.read(Freshness.STALE, Deadline.after(Duration.ofMinutes(1)), query)
                .toCompletableFuture()
                .join()
                .value();
    }
}
