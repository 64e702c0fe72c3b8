package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.node.gateway.portal.rdp.BrowserBytes;
import io.usher.node.gateway.portal.rdp.HostBytes;
import io.usher.node.nla.FakeNlaHost;
import io.usher.node.nla.WindowsAccount;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.GetScreenLockResponse;
import io.usher.proto.v1.LogonOutcome;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.ReportHostIdentityResponse.Verdict;
import io.usher.proto.v1.ReportLogonRequest;
import io.usher.proto.v1.Session;
import io.usher.testing.FreePorts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The WebSocket of a desktop, between a browser and a host that the test plays. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DesktopSocketTest {
    private static final Duration TIMEOUT = Duration.ofMillis(PortalFixture.TIMEOUT_MILLIS);
    private static final byte[] CONFIRM = {3, 0, 0, 19, 14, (byte) 0xD0, 0, 0, 0, 0, 0, 2, 0, 8, 0, 1, 0, 0, 0};
    private static final byte[] NLA = {3, 0, 0, 19, 14, (byte) 0xD0, 0, 0, 0, 0, 0, 2, 0, 8, 0, 2, 0, 0, 0};
    private static final byte[] NO_TLS = {3, 0, 0, 19, 14, (byte) 0xD0, 0, 0, 0, 0, 0, 3, 0, 8, 0, 2, 0, 0, 0};

    private PortalFixture portal;
    private Path folder;
    private String cookie;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        this.folder = folder;
        portal = new PortalFixture(folder);
    }

    @BeforeEach
    void signIn() throws Exception {
        portal.site.certificate.set(portal.fingerprint);
        portal.site.oneTimePassword.set("");
        portal.site.prepared.set(same -> same);
        portal.site.assigned.set(same -> same);
        portal.site.lock.set(GetScreenLockResponse.getDefaultInstance());
        cookie = portal.cookieOf("alice");
    }

    @AfterAll
    void stop() throws IOException {
        portal.close();
    }

    @Test
    void theHostGetsTheTypedPasswordAndASignOutEndsTheDesktop() throws Exception {
        TabClient tab = launch();
        try (SSLSocket host = secured(door(CONFIRM))) {
            tab.connect();
            byte[] first =
                    host.getInputStream().readNBytes(BrowserBytes.sequence().length());
            assertThat(first).containsSequence(("alice\0" + FakeSite.PASSWORD).getBytes(StandardCharsets.UTF_16LE));

            portal.site.signIns.clear();

            assertThat(tab.reason).succeedsWithin(TIMEOUT).isEqualTo("unauthenticated");
        }
    }

    @Test
    void aLockEndsTheSignInOfTheTabThatItDisconnects() throws Exception {
        JsonObject launch = JsonObject.of("launch", portal.launch(cookie));
        TabClient tab = launch();
        try (SSLSocket _ = secured(door(CONFIRM))) {
            tab.connect();
            portal.site.lockScreenAt(1);
        }

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(portal.send(portal.post("/api/launch-state", cookie, launch))
                                .body())
                        .contains("screen_locked"));
        assertThat(portal.site.signIns.keySet()).noneMatch(cookie::contains);
    }

    @Test
    void aLockedDesktopEndsAnEarlierSignInAndAdmitsALaterOne() throws Exception {
        portal.site.logons.clear();
        portal.site.lockScreenAt(1);

        assertThat(launch().reason).succeedsWithin(TIMEOUT).isEqualTo("screen_locked");
        assertThat(portal.site.logons).isEmpty();
        assertThat(portal.site.signIns.keySet()).noneMatch(cookie::contains);

        portal.site.lockScreenAt(-1);
        cookie = portal.cookieOf("alice");
        TabClient tab = launch();
        try (SSLSocket _ = secured(door(CONFIRM))) {
            tab.connect();
        }
    }

    @Test
    void aOneTimePasswordReplacesTheTypedOne() throws Exception {
        portal.site.oneTimePassword.set("usher-once-1");
        portal.site.logons.clear();
        TabClient tab = launch();
        try (SSLSocket host = secured(door(CONFIRM))) {
            tab.connect();

            assertThat(host.getInputStream().readNBytes(BrowserBytes.sequence().length()))
                    .containsSequence("alice\0usher-once-1".getBytes(StandardCharsets.UTF_16LE));
            assertThat(portal.site.signIns.keySet().stream().map(SignInToken::sha256))
                    .contains(portal.site.logons.get(0).getSignInTokenSha256());
        }
    }

    @Test
    void aTabLeavesTheDeadProxyOfAnAgentlessHostOnceAnotherHasTakenOver() throws Exception {
        portal.site.hostName.set("win1");
        Session.Builder session = Session.newBuilder().setFence("7").setTicketRedeemed(true);
        portal.site.session.set(session.setState(Session.State.STATE_ACTIVE).build());
        TabClient tab = launch();
        try (SSLSocket host = secured(door(CONFIRM))) {
            tab.connect();
            assertThat(host.getInputStream().read()).isNotNegative();
            // The second probe shows that the failure of the first has not ended the connection.
            portal.host.accept().close();
            portal.host.accept().close();
            assertThat(tab.reason).isNotDone();

            portal.host.close();
            portal.site.session.set(
                    session.setState(Session.State.STATE_DISCONNECTED).build());

            assertThat(tab.reason).succeedsWithin(TIMEOUT).isEqualTo("host_unreachable");
        } finally {
            stop();
            start(Files.createTempDirectory(folder, "next"));
        }
    }

    @Test
    void theErrorCodesOfAHostWithAnAgentAreLeftToTheBrowser() throws Exception {
        TabClient tab = launch();
        try (SSLSocket host = secured(door(CONFIRM))) {
            tab.connect();
            byte[] logOff = HostBytes.of("active logon 12").getBytes();
            long expected = tab.received.get() + logOff.length;
            host.getOutputStream().write(logOff);

            await().atMost(TIMEOUT).until(() -> tab.received.get() == expected);
        }
        assertThat(tab.reason).succeedsWithin(TIMEOUT).isEqualTo("host_closed");
    }

    @Test
    void thePortalAsksForAMissingPasswordAndGivesItOnlyToThatPool() throws Exception {
        portal.site.prepared.set(logon -> logon.setPasswordRefused(true));
        portal.site.session.set(Session.newBuilder().setPool("pools/lab").build());
        JsonObject typed = JsonObject.of("password", "of the lab", "launch", portal.launch(cookie));
        cookie += "; "
                + PortalFixture.cookie(portal.send(portal.post("/api/host-password", cookie, typed)), "usher-host");
        TabClient tab = launch();
        try (SSLSocket host = secured(door(CONFIRM))) {
            tab.connect();
            assertThat(host.getInputStream().readNBytes(BrowserBytes.sequence().length()))
                    .containsSequence("alice\0of the lab".getBytes(StandardCharsets.UTF_16LE));
        }

        portal.site.session.set(Session.newBuilder().setPool("pools/other").build());
        TabClient other = launch();
        try (SSLSocket host = secured(door(CONFIRM))) {
            assertThat(other.reason).succeedsWithin(TIMEOUT).isEqualTo("host_password_needed");
            assertThat(host.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aDeadRdpServerIsNotWaitedFor() throws Exception {
        portal.site.logons.clear();
        portal.site.prepared.set(logon -> {
            throw Status.UNAVAILABLE
                    .withDescription(LogonAnswers.NO_CERTIFICATE)
                    .asRuntimeException();
        });

        assertThat(launch().reason).succeedsWithin(TIMEOUT).isEqualTo("host_unreachable");
        assertThat(portal.site.logons).map(PrepareLogonRequest::getFence).containsExactly("7");
    }

    @Test
    void onlyAHostThatAcceptsNoConnectionIsReportedAsUnreachable() throws Exception {
        TabClient closed = launch();
        portal.host.accept().close();
        assertThat(closed.reason).succeedsWithin(TIMEOUT).isEqualTo("host_unreachable");
        assertThat(portal.site.reports).isEmpty();

        portal.site.assigned.set(seat -> seat.setEndpoint("127.0.0.1:" + FreePorts.next(1)));
        assertThat(launch().reason).succeedsWithin(TIMEOUT).isEqualTo("host_unreachable");
        assertThat(portal.site.reports)
                .extracting(ReportLogonRequest::getOutcome)
                .containsExactly(LogonOutcome.LOGON_OUTCOME_UNREACHABLE);
    }

    @ParameterizedTest
    @CsvSource({"UNSPECIFIED, false", "UNTRUSTED, true", "KERBEROS_ONLY, true", "KERBEROS_ONLY, false"})
    void anUnverifiedHostGetsNeitherPasswordNorNtlm(String verdict, boolean nla) throws Exception {
        portal.site.distrust(Verdict.valueOf("VERDICT_" + verdict));
        TabClient tab = launch();
        try (SSLSocket host = secured(door(nla ? NLA : CONFIRM))) {
            assertThat(tab.reason).succeedsWithin(TIMEOUT).isEqualTo("host_certificate");
            assertThat(host.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aPasswordThatNlaHasRefusedIsNotSentAgainAndAnotherOneIs() throws Exception {
        TabClient first = launch();
        TabClient second;
        SSLSocket waiting;
        try (SSLSocket host = secured(door(NLA))) {
            FakeNlaHost.awaitProof(host);
            second = launch();
            waiting = secured(door(NLA));
        }
        assertThat(first.reason).succeedsWithin(TIMEOUT).isEqualTo("windows_password_refused");
        assertThat(second.reason).succeedsWithin(TIMEOUT).isEqualTo("windows_password_refused");
        assertThat(waiting.getInputStream().read()).isEqualTo(-1);

        String typed = PortalFixture.cookie(
                portal.send(portal.post("/api/windows-password", cookie, JsonObject.of("password", "of Windows"))),
                "usher-windows");
        cookie += "; " + typed;
        TabClient third = launch();
        try (SSLSocket host = secured(door(NLA))) {
            PublicKey key = host.getSession().getLocalCertificates()[0].getPublicKey();
            assertThat(new FakeNlaHost(new WindowsAccount("", "alice"), "of Windows", key).accept(host))
                    .endsWith("of Windows".getBytes(StandardCharsets.UTF_16LE));
            third.connect();
            assertThat(host.getInputStream().readNBytes(BrowserBytes.sequence().length()))
                    .containsSequence("alice\0of Windows".getBytes(StandardCharsets.UTF_16LE));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0xC0000071, windows_password_expired",
        "0xC0000234, account_locked",
        "0xC000015B, windows_logon_denied",
        "0xC000005E, nla_failed"
    })
    void thePageLearnsWhyWindowsHasRefused(long status, String reason) throws Exception {
        TabClient tab = launch();
        try (SSLSocket host = secured(door(NLA))) {
            FakeNlaHost.refuse(host, (int) status);

            assertThat(tab.reason).succeedsWithin(TIMEOUT).isEqualTo(reason);
        }
    }

    @Test
    void tlsSessionsForNlaAreNotResumed() throws Exception {
        Set<ByteString> sessions = new HashSet<>();
        for (int connection = 0; connection < 2; connection++) {
            TabClient tab = launch();
            try (SSLSocket host = (SSLSocket) portal.tls.getSocketFactory().createSocket(door(NLA), null, true)) {
                host.setEnabledProtocols(new String[] {"TLSv1.2"});
                FakeNlaHost.refuse(host, 0xC0000234);
                sessions.add(ByteString.copyFrom(host.getSession().getId()));
                assertThat(tab.reason).succeedsWithin(TIMEOUT);
            }
        }

        assertThat(sessions).hasSize(2);
    }

    @Test
    void aHostWithoutTlsIsLeftToAProgram() throws Exception {
        TabClient tab = launch();

        try (Socket door = door(NO_TLS)) {
            assertThat(tab.reason).succeedsWithin(TIMEOUT).isEqualTo("host_needs_client");
            assertThat(door.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aBrowserThatDoesNotReadHoldsTheHostUpAndLosesNothing() throws Exception {
        AtomicLong all = new AtomicLong(96 << 20);
        TabClient tab = launch();
        try (SSLSocket host = secured(door(CONFIRM))) {
            tab.connect();
            tab.isReading.set(false);
            long before = tab.received.get();
            AtomicLong written = new AtomicLong();
            CompletableFuture<Void> painting = CompletableFuture.runAsync(() -> paint(host, written, all));

            AtomicLong seen = new AtomicLong(-1);
            await().atMost(TIMEOUT)
                    .during(Duration.ofSeconds(1))
                    .until(() -> written.get() > 0 && seen.getAndSet(written.get()) == written.get());
            assertThat(written).as("what the kernel's buffers hold").hasValueLessThan(all.get() / 2);

            // Enough to show that the host goes on: encrypting all the rest takes most of a minute here.
            all.set(written.get() + (4 << 20));
            tab.socket.request(Long.MAX_VALUE);
            assertThat(painting).succeedsWithin(TIMEOUT);
            await().atMost(TIMEOUT).until(() -> tab.received.get() == before + all.get());
        }
    }

    @Test
    void aLaunchOfAnotherSignInLeadsNowhere() throws Exception {
        TabClient tab = new TabClient(portal.browser, portal.port, portal.origin, cookie);

        tab.send(BrowserBytes.request(portal.launch(portal.cookieOf("bob"))));

        assertThat(tab.reason).succeedsWithin(TIMEOUT).isEqualTo("invalid_argument");
    }

    @Test
    void pagesOfOtherSitesAndStrangersGetNoSocket() {
        assertThatThrownBy(() -> new TabClient(portal.browser, portal.port, "https://elsewhere.example", cookie))
                .hasCauseInstanceOf(WebSocketHandshakeException.class);
        assertThatThrownBy(() -> new TabClient(portal.browser, portal.port, portal.origin, "a=b"))
                .hasCauseInstanceOf(WebSocketHandshakeException.class);
    }

    private TabClient launch() throws IOException, InterruptedException {
        TabClient tab = new TabClient(portal.browser, portal.port, portal.origin, cookie);
        tab.send(BrowserBytes.request(portal.launch(cookie)));
        return tab;
    }

    private Socket door(byte[] answer) throws IOException {
        Socket door = portal.host.accept();
        door.setSoTimeout(PortalFixture.TIMEOUT_MILLIS);
        byte[] request = door.getInputStream().readNBytes(11 + FakeSite.TICKET.length() + 2 + 8);
        assertThat(new String(request, StandardCharsets.ISO_8859_1)).contains(FakeSite.TICKET + "\r\n");
        door.getOutputStream().write(answer);
        return door;
    }

    private SSLSocket secured(Socket door) throws IOException {
        SSLSocket secured = (SSLSocket) portal.tls.getSocketFactory().createSocket(door, null, true);
        secured.startHandshake();
        return secured;
    }

    private static void paint(Socket host, AtomicLong written, AtomicLong all) {
        byte[] picture = new byte[1 << 16];
        try {
            while (written.get() < all.get()) {
                host.getOutputStream().write(picture);
                written.addAndGet(picture.length);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
