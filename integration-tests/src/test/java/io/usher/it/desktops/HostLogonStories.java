package io.usher.it.desktops;

import static io.usher.it.desktops.HostLab.ALICE;
import static io.usher.it.desktops.HostLab.BOB;
import static io.usher.it.desktops.HostLab.CAROL;
import static io.usher.it.desktops.TrialSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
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
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a portal asks of a host, with real PAM, xrdp and xfreerdp. */
@Stories
@Tag("desktops")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class HostLogonStories {
    private static final String EXPIRE_BOB = "/^bob:/s/:::$/::1:/";
    private static final String CLEAR_PASSWORD_OF_CAROL = "s/^carol:[^:]*/carol:/";

    private final HostLab lab;
    private final TrialSite site;
    private final ManagedChannel channel;
    private final LogonServiceBlockingStub logons;

    HostLogonStories(HostLab lab) {
        this.lab = lab;
        site = lab.site();
        channel = Grpc.newChannelBuilderForAddress(
                        "127.0.0.1",
                        lab.cluster().awaitPrimary().endpoint().port(),
                        InsecureChannelCredentials.create())
                .build();
        logons = LogonServiceGrpc.newBlockingStub(channel);
    }

    @AfterEach
    void closeChannel() {
        channel.shutdownNow();
    }

    @Test
    void pamChecksPasswordsAndAccounts() {
        CheckPasswordResponse alice = check("Alice", ALICE.password());
        assertThat(alice.getAccount()).isEqualTo("alice");
        assertThat(alice.getGroupsList()).containsExactly("alice");
        assertThat(check("alice", "wrong").getAccepted()).isFalse();

        assertThat(check("bob", BOB.password()).getAccepted()).isTrue();
        editShadowFiles(EXPIRE_BOB, CLEAR_PASSWORD_OF_CAROL);
        assertThat(check("bob", BOB.password()).getAccepted()).isFalse();
        assertThat(check("carol", "anything").getAccepted()).isFalse();
    }

    @Test
    void oneTimePasswordOpensTheDesktopOnce() throws Exception {
        DesktopHost host = lab.h1();
        long earlier = refusals(host);
        Assignment first = assign(ALICE);
        PrepareLogonResponse logon = prepare(ALICE, first);
        String once = logon.getOneTimePassword();
        assertThat(logon.getAccount()).isEqualTo("alice");
        assertThat(logon.getCertificateSha256().toByteArray())
                .isEqualTo(sha256(host.machine().run("cat", "/etc/xrdp/cert.pem")));
        assertThat(check("alice", once).getAccepted()).isFalse();

        DesktopClient window = connect(first, once);
        String desktop = Waiting.forValue("alice has a desktop", LIMIT, () -> host.desktopOf(ALICE));
        Waiting.until("alice sees it", LIMIT, host::hasClient);
        window.close();
        Waiting.until("alice has left", LIMIT, () -> !host.hasClient());

        assertThat(refusals(host)).isEqualTo(earlier);
        window = connect(assign(ALICE), once);
        Waiting.until("PAM refuses the second use", LIMIT, () -> refusals(host) > earlier);
        assertThat(host.hasClient()).isFalse();
        window.close();

        Assignment again = assign(ALICE);
        window = connect(again, passwordForReconnect(again));
        Waiting.until("alice is back", LIMIT, host::hasClient);
        window.close();
        Waiting.until("alice has left again", LIMIT, () -> !host.hasClient());
        connect(assign(ALICE), ALICE.password());
        Waiting.until("her own password passes the new rule", LIMIT, host::hasClient);
        assertThat(host.desktopOf(ALICE)).contains(desktop);
        assertThat(host.hasLogged("xrdp-sesman.log", "pam_setcred failed")).isFalse();
    }

    /** What a portal gets in place of the password that alice typed. */
    private String passwordForReconnect(Assignment assignment) {
        String signIn = signIn(SignIn.newBuilder()
                .setUser("alice")
                .setMethod(SignIn.Method.METHOD_HOST_ACCOUNT)
                .setHost(check("alice", ALICE.password()).getHost()));
        PrepareLogonRequest request = PrepareLogonRequest.newBuilder()
                .setSession(assignment.getSession())
                .setSignInTokenSha256(signIn)
                .build();
        return Waiting.forValue(
                "the agent knows her desktop",
                LIMIT,
                () -> Optional.of(logons.prepareLogon(request).getOneTimePassword())
                        .filter(once -> !once.isEmpty()));
    }

    @Test
    void lockedOrExpiredAccountGetsNoOneTimePassword() {
        Assignment expired = assign(BOB);
        Assignment locked = assign(ALICE);
        editShadowFiles(EXPIRE_BOB, CLEAR_PASSWORD_OF_CAROL, "s/^alice:/alice:!/");

        assertThatThrownBy(() -> prepare(ALICE, locked)).hasMessageContaining("is locked or has expired");
        assertThatThrownBy(() -> prepare(BOB, expired)).hasMessageContaining("is locked or has expired");
        assertThat(prepare(CAROL, assign(CAROL)).getOneTimePassword()).isNotEmpty();
    }

    @Test
    void theHelpDeskLearnsThatTheUserOfAnRdpClientHasNoAccount() {
        LabUser zoe = new LabUser("zoe", ALICE.id(), ALICE.password());
        Assignment assignment = assign(zoe);

        DesktopClient window = lab.machines().connect(zoe, assignment.getEndpoint(), assignment.getTicket(), 0);

        Waiting.until(
                "the cause is on record",
                LIMIT,
                () -> site.run("user problems zoe").contains("no-account"));
        window.close();
    }

    /** On both hosts, since either may be asked; and in place, since the file is a mount point. */
    private void editShadowFiles(String... sedCommands) {
        String edit =
                "cp /etc/shadow /tmp/shadow && sed '" + String.join("; ", sedCommands) + "' /tmp/shadow >/etc/shadow";
        for (DesktopHost host : List.of(lab.h1(), lab.h2())) {
            host.machine().run("sh", "-c", edit);
            site.afterTest(() -> host.machine().run("sh", "-c", "cat /tmp/shadow >/etc/shadow"));
        }
    }

    private Assignment assign(LabUser user) {
        return site.assign("--user=" + user.name() + " desktop");
    }

    private static long refusals(DesktopHost host) {
        return host.timesLogged("xrdp-sesman.log", "pam_authenticate failed");
    }

    private DesktopClient connect(Assignment assignment, String password) {
        return lab.machines()
                .connect(
                        new LabUser(ALICE.name(), ALICE.id(), password),
                        assignment.getEndpoint(),
                        assignment.getTicket(),
                        0);
    }

    private CheckPasswordResponse check(String user, String password) {
        return logons.checkPassword(CheckPasswordRequest.newBuilder()
                .setUser(user)
                .setPassword(password)
                .build());
    }

    /** Returns the hash of its token. */
    private String signIn(SignIn.Builder claims) {
        String token = SignInToken.create();
        SignInServiceGrpc.newBlockingStub(channel)
                .createSignIn(CreateSignInRequest.newBuilder()
                        .setToken(token)
                        .setSignIn(claims)
                        .build());
        return SignInToken.sha256(token);
    }

    private PrepareLogonResponse prepare(LabUser user, Assignment assignment) {
        String signIn = signIn(SignIn.newBuilder().setUser(user.name()).setMethod(SignIn.Method.METHOD_OPENID_CONNECT));
        return logons.prepareLogon(PrepareLogonRequest.newBuilder()
                .setSignInTokenSha256(signIn)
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
