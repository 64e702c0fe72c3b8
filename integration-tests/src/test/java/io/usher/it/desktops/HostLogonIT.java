package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.LogonServiceGrpc.LogonServiceBlockingStub;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.PrepareLogonResponse;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a portal asks of a host, with real PAM, xrdp and xfreerdp. */
@Tag("desktops")
class HostLogonIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final LabUser ALICE = LabUser.of("alice", 1);
    private static final LabUser EXPIRED = LabUser.of("expired", 2);
    private static final LabUser BLANK = LabUser.of("blank", 3);

    private TestCluster cluster;
    private ManagedChannel channel;
    private DesktopSite site;
    private LogonServiceBlockingStub logons;

    @BeforeEach
    void startBroker(@TempDir Path folder) {
        cluster = TestCluster.aCluster().withBrokers(1).startIn(folder);
        channel = Grpc.newChannelBuilderForAddress(
                        "127.0.0.1", cluster.endpoints().get(0).port(), InsecureChannelCredentials.create())
                .build();
        logons = LogonServiceGrpc.newBlockingStub(channel);
        site = new DesktopSite(Installation.ofThisBuild().home(), cluster.endpoints());
    }

    @AfterEach
    void stopBroker() {
        channel.shutdownNow();
        cluster.close();
    }

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void pamChecksPasswordsAndAOneTimePasswordOpensTheDesktopOnce() throws Exception {
        try (DesktopLab lab = DesktopLab.start(Path.of(".."), List.of(ALICE, EXPIRED, BLANK))) {
            DesktopHost host = lab.addHost("h1");
            cluster.awaitPrimary();
            site.publish();
            try {
                site.startAgent(host);
                site.awaitHost(host);

                checkPasswords(host);
                logOnWithOneTimePasswords(lab, host);
                refuseALockedAccount(host);
            } finally {
                lab.keepLogs(Path.of("target", "host-logon-logs"));
            }
        }
    }

    private void checkPasswords(DesktopHost host) {
        CheckPasswordResponse alice = check("Alice@corp.example", ALICE.password());
        assertThat(alice.getAccount()).isEqualTo("alice");
        assertThat(alice.getGroupsList()).containsExactly("alice");
        assertThat(check("alice", "wrong").getAccepted()).isFalse();

        assertThat(check("expired", EXPIRED.password()).getAccepted()).isTrue();
        editShadowFile(host, "/^expired:/s/:::$/::1:/; s/^blank:[^:]*/blank:/");
        assertThat(check("expired", EXPIRED.password()).getAccepted()).isFalse();
        assertThat(check("blank", "anything").getAccepted()).isFalse();
    }

    private void logOnWithOneTimePasswords(DesktopLab lab, DesktopHost host) throws Exception {
        Assignment first = site.assign(ALICE);
        PrepareLogonResponse logon = prepare(first);
        String once = logon.getOneTimePassword();
        assertThat(logon.getAccount()).isEqualTo("alice");
        assertThat(logon.getCertificateSha256().toByteArray())
                .isEqualTo(sha256(host.machine().run("cat", "/etc/xrdp/cert.pem")));
        assertThat(check("alice", once).getAccepted()).isFalse();

        DesktopClient window = connect(lab, first, once);
        String desktop = Waiting.forValue("alice has a desktop", LIMIT, () -> host.desktopOf(ALICE));
        Waiting.until("alice sees it", LIMIT, host::hasClient);
        window.close();
        Waiting.until("alice has left", LIMIT, () -> !host.hasClient());

        assertThat(hasRefused(host)).isFalse();
        window = connect(lab, site.assign(ALICE), once);
        Waiting.until("PAM refuses the second use", LIMIT, () -> hasRefused(host));
        assertThat(host.hasClient()).isFalse();
        window.close();

        Assignment again = site.assign(ALICE);
        window = connect(lab, again, passwordForReconnect(again));
        Waiting.until("alice is back", LIMIT, host::hasClient);
        window.close();
        Waiting.until("alice has left again", LIMIT, () -> !host.hasClient());
        connect(lab, site.assign(ALICE), ALICE.password());
        Waiting.until("her own password passes the new rule", LIMIT, host::hasClient);
        assertThat(host.desktopOf(ALICE)).contains(desktop);
        assertThat(host.hasLogged("xrdp-sesman.log", "pam_setcred failed")).isFalse();
    }

    /** What a portal gets in place of the password that alice typed. */
    private String passwordForReconnect(Assignment assignment) {
        String token = SignInToken.create();
        SignInServiceGrpc.newBlockingStub(channel)
                .createSignIn(CreateSignInRequest.newBuilder()
                        .setToken(token)
                        .setSignIn(SignIn.newBuilder()
                                .setUser("alice")
                                .setMethod(SignIn.Method.METHOD_HOST_ACCOUNT)
                                .setHost(check("alice", ALICE.password()).getHost()))
                        .build());
        PrepareLogonRequest request = PrepareLogonRequest.newBuilder()
                .setSession(assignment.getSession())
                .setSignInTokenSha256(SignInToken.sha256(token))
                .build();
        return Waiting.forValue(
                "the agent knows her desktop",
                LIMIT,
                () -> Optional.of(logons.prepareLogon(request).getOneTimePassword())
                        .filter(once -> !once.isEmpty()));
    }

    private void refuseALockedAccount(DesktopHost host) {
        Assignment expired = site.assign(EXPIRED);
        Assignment locked = site.assign(ALICE);
        editShadowFile(host, "s/^alice:/alice:!/");

        assertThatThrownBy(() -> prepare(locked)).hasMessageContaining("is locked or has expired");
        assertThatThrownBy(() -> prepare(expired)).hasMessageContaining("is locked or has expired");
        assertThat(prepare(site.assign(BLANK)).getOneTimePassword()).isNotEmpty();
    }

    /** In place, since the file is a mount point. */
    private static void editShadowFile(DesktopHost host, String script) {
        host.machine().run("sh", "-c", "now=$(sed '" + script + "' /etc/shadow) && echo \"$now\" >/etc/shadow");
    }

    private static boolean hasRefused(DesktopHost host) {
        return host.hasLogged("xrdp-sesman.log", "pam_authenticate failed");
    }

    private static DesktopClient connect(DesktopLab lab, Assignment assignment, String password) {
        return lab.connect(
                new LabUser(ALICE.name(), ALICE.id(), password), assignment.getEndpoint(), assignment.getTicket(), 0);
    }

    private CheckPasswordResponse check(String user, String password) {
        return logons.checkPassword(CheckPasswordRequest.newBuilder()
                .setUser(user)
                .setPassword(password)
                .build());
    }

    private PrepareLogonResponse prepare(Assignment assignment) {
        return logons.prepareLogon(PrepareLogonRequest.newBuilder()
                .setSession(assignment.getSession())
                .setOneTimePassword(true)
                .build());
    }

    private static byte[] sha256(String pem) throws GeneralSecurityException {
        return MessageDigest.getInstance("SHA-256")
                .digest(CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))
                        .getEncoded());
    }
}
