package io.usher.it.desktops;

import static io.usher.it.desktops.AgentlessHosts.SHADOW_COLOUR;
import static io.usher.it.desktops.AgentlessHosts.XRDP_COLOUR;
import static io.usher.it.desktops.HostLab.ALICE;
import static io.usher.it.desktops.HostLab.BOB;
import static io.usher.it.desktops.TrialSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.cluster.Installation;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.Holder;
import io.usher.node.pki.Purpose;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostHealth;
import io.usher.proto.v1.HostTrust;
import io.usher.proto.v1.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two real RDP servers without anything of Usher, and stock clients that come through a gateway. */
@Stories
@Tag("desktops")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class AgentlessStories {
    /** The servers compress with loss. */
    private static final int TOLERANCE = 12;

    private final DesktopLab lab;
    private final TrialSite site;
    private final DesktopHost xrdp;
    private final DesktopHost shadow;
    private final DesktopHost gatewayMachine;
    private final Authority ca;
    private final String broker;

    AgentlessStories(HostLab hosts) {
        lab = hosts.machines();
        site = hosts.site();
        xrdp = hosts.agentless().xrdp();
        shadow = hosts.agentless().shadow();
        gatewayMachine = hosts.agentless().gateway();
        ca = hosts.agentless().ca();
        broker = hosts.cluster().endpoints().get(0).address();
    }

    @Test
    void usersComeBackToTheirHostsWhileDrainsKeepOthersOut() {
        answerAgentCheck(shadow, "drain 90%", 100);
        Session ofAlice = visit(ALICE, XRDP_COLOUR);
        String desktop = xrdp.desktopOf(ALICE).orElseThrow();
        answerAgentCheck(shadow, "ready 25%", 750);
        drain(xrdp);
        Session ofBob = visit(BOB, SHADOW_COLOUR);
        assertThat(List.of(ofAlice.getHost(), ofBob.getHost())).containsExactly("hosts/xrdp", "hosts/shadow");

        // Each comes back while only the other host takes new users.
        assertThat(visit(ALICE, XRDP_COLOUR).getName()).isEqualTo(ofAlice.getName());
        assertThat(xrdp.desktopOf(ALICE)).contains(desktop);
        site.run("host enable xrdp");
        drain(shadow);
        assertThat(visit(BOB, SHADOW_COLOUR).getName()).isEqualTo(ofBob.getName());
        assertThat(xrdp.desktopOf(BOB)).isEmpty();
    }

    @Test
    void aUserLandsOnTheOtherHostWhileAnRdpServerIsDown() {
        drain(shadow);
        String failing = site.assign("--user=alice agentless").getSession();
        site.run("host enable shadow");
        Waiting.until("the earlier window is gone", LIMIT, () -> !shows(SHADOW_COLOUR));

        xrdp.killXrdp();
        lab.connect(ALICE, gatewayMachine.gateway(), 0);

        site.awaitHost(xrdp, "is unhealthy", host -> host.getHealth().getState() == HostHealth.State.STATE_UNHEALTHY);
        Waiting.until("alice sees the other host", LIMIT, () -> shows(SHADOW_COLOUR));
        // xfreerdp would hide a refusal by connecting once more.
        assertThat(gatewayMachine.log("gateway.out"))
                .content()
                .contains("logon failed session=" + failing)
                .doesNotContainPattern("refused client=/10.99.0.1:\\d+ reason=session_host_down");

        xrdp.startXrdp();

        site.awaitHost(xrdp, "recovers", host -> host.getHealth().getState() == HostHealth.State.STATE_RECOVERING);
    }

    @Test
    void aNewCertificateNeedsTheCaOrConsent() throws IOException {
        site.awaitHost(xrdp, "has an identity", Host::hasTrust);
        drain(shadow);
        String refused = site.assign("--user=alice agentless").getSession();
        site.run("host enable shadow");

        xrdp.useCertificate(issue("another.example"));
        Waiting.until("the earlier window is gone", LIMIT, () -> !shows(SHADOW_COLOUR));
        lab.connect(ALICE, gatewayMachine.gateway(), 0);
        Waiting.until("alice sees the other host", LIMIT, () -> shows(SHADOW_COLOUR));
        site.awaitState(refused, Session.State.STATE_ENDED);
        site.awaitHost(xrdp, "is unhealthy", host -> host.getHealth().getState() == HostHealth.State.STATE_UNHEALTHY);

        site.run("host trust xrdp --yes");
        site.awaitHost(xrdp, "recovers", host -> host.getHealth().getState() == HostHealth.State.STATE_RECOVERING);

        xrdp.useCertificate(issue(xrdp.address()));
        drain(shadow);
        Path file = xrdp.log("renewed.rdp");
        site.assign("--user=bob agentless --rdp=" + file);
        assertThat(FileClient.isAdmitted(lab.clientMachine(), file)).isTrue();
        site.awaitHost(xrdp, "is proved by the CA", host -> host.getTrust().getProof() == HostTrust.Proof.PROOF_CA);
    }

    @Test
    void windowsExporterReportsSessionsAndLoadUntilItFallsSilent() throws IOException {
        MockExporter exporter = new MockExporter(xrdp);
        exporter.list("CORP\\Carol");
        exporter.start(issue(xrdp.address()));
        try {
            site.awaitHost(xrdp, "has its load", host -> host.getLoad().getMemoryUsedBytes() == 2_000_000_000L);
            Session direct = Waiting.forValue(
                    "carol's logon is known",
                    LIMIT,
                    () -> site.openSessions().stream().findFirst());
            drain(xrdp);
            DesktopClient window = lab.connect(HostLab.CAROL, gatewayMachine.gateway(), 0);
            site.awaitState(direct.getName(), Session.State.STATE_ACTIVE);
            Waiting.until("carol is back on her host", LIMIT, () -> shows(XRDP_COLOUR));
            window.close();
            site.awaitState(direct.getName(), Session.State.STATE_DISCONNECTED);
            assertThat(gatewayMachine
                            .machine()
                            .run("curl", "-s", "--noproxy", "*", AgentlessHosts.MONITORING + "/metrics"))
                    .contains(
                            "usher_gateway_windows_exporter_up{host=\"xrdp\"} 1",
                            "usher_gateway_windows_exporter_up{host=\"shadow\"} 0");

            exporter.list("");
            site.awaitState(direct.getName(), Session.State.STATE_ENDED);
            assertThat(site.openSessions()).isEmpty();
        } finally {
            exporter.fallSilent();
        }

        site.awaitHost(xrdp, "is estimated again", host -> host.getLoad().getMemoryTotalBytes() == 0);
        String usher = Installation.ofThisBuild().home().resolve("bin/usher").toString();
        assertThat(gatewayMachine.machine().run(usher, "host", "check", "xrdp", "--server=" + broker))
                .containsPattern("windows_exporter +warning .*failed to respond");
    }

    private Credentials issue(String name) {
        return ca.issue(
                new Holder("xrdp", List.of(), List.of(name)), Purpose.SERVER, Instant.now(), Duration.ofHours(12));
    }

    @Test
    void userNameIsNoSecondFactor() {
        drain(shadow);
        site.change(
                "security update --second-factor=required",
                "security update --second-factor=off --enroll-until=always --yes");
        lab.connect(ALICE, gatewayMachine.gateway(), 0).awaitEnd(LIMIT);
        assertThat(gatewayMachine.log("gateway.out")).content().contains("reason=second_factor_required user='alice'");
        site.change(
                "security update --second-factor-exempt=10.99.0.0/24 --yes", "security update --second-factor-exempt=");
        visit(ALICE, XRDP_COLOUR);
    }

    @Test
    void fileServesItsFirstClientUntilTheLogonOrALaterAssignment() {
        drain(xrdp);
        Path replaced = xrdp.log("replaced.rdp");
        Path file = xrdp.log("bob.rdp");
        site.assign("--user=bob agentless --rdp=" + replaced);
        assertThat(FileClient.isAdmitted(lab.clientMachine(), replaced)).isTrue();
        site.assign("--user=bob agentless --rdp=" + file);
        assertThat(FileClient.isAdmitted(lab.clientMachine(), replaced))
                .as("after a later assignment")
                .isFalse();

        assertThat(FileClient.isAdmitted(lab.clientMachine(), file)).isTrue();
        assertThat(FileClient.isAdmitted(xrdp.machine(), file))
                .as("another client")
                .isFalse();
        Waiting.until("the earlier window is gone", LIMIT, () -> !shows(SHADOW_COLOUR));
        DesktopClient window = lab.open(BOB, file);
        Waiting.until("bob sees the desktop", LIMIT, () -> shows(SHADOW_COLOUR));
        window.close();
        assertThat(FileClient.isAdmitted(lab.clientMachine(), file))
                .as("after the logon")
                .isFalse();
    }

    /** Answers the gateway's next agent check on the host, and waits until the brokers have the load. */
    private void answerAgentCheck(DesktopHost host, String answer, int cpuPermille) {
        List<String> service =
                List.of("socat", "TCP-LISTEN:" + AgentlessHosts.AGENT_CHECK_PORT + ",reuseaddr", "EXEC:echo " + answer);
        host.start("agent-check", service);
        site.awaitHost(host, "reports " + answer, found -> found.getLoad().getCpuPermille() == cpuPermille);
    }

    private void drain(DesktopHost host) {
        site.change("host drain " + host.name(), "host enable " + host.name());
    }

    /** Connects, sees the background of the host, and closes the window. */
    private Session visit(LabUser user, int colour) {
        DesktopClient window = lab.connect(user, gatewayMachine.gateway(), 0);
        Session session = Waiting.forValue(
                user + " has an active session",
                LIMIT,
                () -> site.openSessions().stream()
                        .filter(found ->
                                found.getUser().equals(user.name()) && found.getState() == Session.State.STATE_ACTIVE)
                        .findFirst());
        Waiting.until(user + " sees the desktop of " + session.getHost(), LIMIT, () -> shows(colour));
        window.close();
        site.awaitState(session.getName(), Session.State.STATE_DISCONNECTED);
        return session;
    }

    private boolean shows(int colour) {
        Path picture = xrdp.log("screen.png");
        lab.screenshot(picture);
        try {
            int found = ImageIO.read(picture.toFile()).getRGB(780, 580);
            return List.of(0, 8, 16).stream()
                    .allMatch(shift -> Math.abs(((found >> shift) & 0xff) - ((colour >> shift) & 0xff)) < TOLERANCE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + picture, e);
        }
    }
}
