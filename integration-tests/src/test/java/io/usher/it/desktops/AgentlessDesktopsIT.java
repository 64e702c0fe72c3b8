package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.cluster.Installation;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.proto.v1.GetHostResponse;
import io.usher.proto.v1.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two real RDP servers without anything of Usher, and stock clients that come through a gateway. */
@Tag("desktops")
class AgentlessDesktopsIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int XRDP_COLOUR = 0x204060;
    private static final int SHADOW_COLOUR = 0xc02020;
    private static final int AGENT_CHECK_PORT = 3333;
    /** The servers compress with loss. */
    private static final int TOLERANCE = 12;

    private final LabUser alice = LabUser.of("alice", 1);
    private final LabUser bob = LabUser.of("bob", 2);

    @TempDir
    private Path folder;

    @Test
    @Timeout(value = 8, unit = TimeUnit.MINUTES)
    void usersComeBackToTheirHostsWhileDrainsKeepOthersOut() {
        try (TestCluster cluster =
                        DesktopStory.clusterWithLongTimeouts().withBrokers(1).startIn(folder);
                DesktopLab lab = DesktopLab.start(Path.of(".."), List.of(alice, bob))) {
            try {
                tell(cluster, lab);
            } finally {
                lab.keepLogs(Path.of("target", "agentless-logs"));
            }
        }
    }

    private void tell(TestCluster cluster, DesktopLab lab) {
        cluster.awaitPrimary();
        Path home = Installation.ofThisBuild().home();
        DesktopSite site = new DesktopSite(home, cluster.endpoints());
        CommandLine usher = new CommandLine(cluster.endpoints());
        DesktopHost xrdp = lab.addHost("xrdp", AgentlessDesktopsIT::listenOnTheNetwork);
        DesktopHost shadow = withShadowServer(lab.addHost("shadow"));
        site.publish();
        DesktopHost gatewayMachine = lab.addHost("gateway");
        String gateway = startGateway(gatewayMachine, cluster);
        usher.run("host", "add", xrdp.address() + ":3390", "--id=xrdp", "--pool=desktops", "--agentless");
        usher.run("host", "add", shadow.endpoint(), "--id=shadow", "--pool=desktops", "--agentless");
        site.awaitHost(xrdp);
        site.awaitHost(shadow);

        answerAgentCheck(usher, shadow, "drain 90%", 100);
        Session ofAlice = visit(lab, site, alice, gateway, XRDP_COLOUR);
        String desktop = xrdp.desktopOf(alice).orElseThrow();
        answerAgentCheck(usher, shadow, "ready 25%", 750);
        site.open(xrdp, false);
        Session ofBob = visit(lab, site, bob, gateway, SHADOW_COLOUR);
        assertThat(List.of(ofAlice.getHost(), ofBob.getHost())).containsExactly("hosts/xrdp", "hosts/shadow");

        // Each comes back while only the other host takes new users.
        assertThat(visit(lab, site, alice, gateway, XRDP_COLOUR).getName()).isEqualTo(ofAlice.getName());
        assertThat(xrdp.desktopOf(alice)).contains(desktop);
        site.open(xrdp, true);
        site.open(shadow, false);
        assertThat(visit(lab, site, bob, gateway, SHADOW_COLOUR).getName()).isEqualTo(ofBob.getName());
        assertThat(xrdp.desktopOf(bob)).isEmpty();

        openFiles(lab, usher, xrdp);

        // A name is no second factor.
        usher.run("security", "update", "--second-factor=required");
        lab.connect(alice, gateway, 0).awaitEnd(LIMIT);
        assertThat(gatewayMachine.log("gateway.out")).content().contains("reason=second_factor_required user='alice'");
        usher.run("security", "update", "--second-factor-exempt=10.99.0.0/24");
        visit(lab, site, alice, gateway, XRDP_COLOUR);
    }

    /** A file serves its first client until that has logged on or the session is assigned again. */
    private void openFiles(DesktopLab lab, CommandLine usher, DesktopHost other) {
        Path replaced = other.log("replaced.rdp");
        Path file = other.log("bob.rdp");
        usher.run("assign", "--user=bob", "desktop", "--rdp=" + replaced);
        assertThat(FileClient.isAdmitted(lab.clientMachine(), replaced)).isTrue();
        usher.run("assign", "--user=bob", "desktop", "--rdp=" + file);
        assertThat(FileClient.isAdmitted(lab.clientMachine(), replaced))
                .as("after a later assignment")
                .isFalse();

        assertThat(FileClient.isAdmitted(lab.clientMachine(), file)).isTrue();
        assertThat(FileClient.isAdmitted(other.machine(), file))
                .as("another client")
                .isFalse();
        Waiting.until("the earlier window is gone", LIMIT, () -> !shows(lab, SHADOW_COLOUR));
        DesktopClient window = lab.open(bob, file);
        Waiting.until("bob sees the desktop", LIMIT, () -> shows(lab, SHADOW_COLOUR));
        window.close();
        assertThat(FileClient.isAdmitted(lab.clientMachine(), file))
                .as("after the logon")
                .isFalse();
    }

    /** Answers the gateway's next agent check on the host, and waits until the brokers have the load. */
    private static void answerAgentCheck(CommandLine usher, DesktopHost host, String answer, int cpuPermille) {
        List<String> service = List.of("socat", "TCP-LISTEN:" + AGENT_CHECK_PORT + ",reuseaddr", "EXEC:echo " + answer);
        host.start("agent-check", service);
        Waiting.until(
                host.name() + " reports " + answer,
                LIMIT,
                () -> usher.ask(GetHostResponse.newBuilder(), "host", "get", host.name())
                                .getHost()
                                .getLoad()
                                .getCpuPermille()
                        == cpuPermille);
    }

    /** Connects, sees the background of the host, and closes the window. */
    private Session visit(DesktopLab lab, DesktopSite site, LabUser user, String gateway, int colour) {
        DesktopClient window = lab.connect(user, gateway, 0);
        Session session = site.awaitSession(user, Session.State.STATE_ACTIVE);
        Waiting.until(user + " sees the desktop of " + session.getHost(), LIMIT, () -> shows(lab, colour));
        window.close();
        site.awaitState(session.getName(), Session.State.STATE_DISCONNECTED);
        return session;
    }

    private boolean shows(DesktopLab lab, int colour) {
        Path picture = folder.resolve("screen.png");
        lab.screenshot(picture);
        try {
            int found = ImageIO.read(picture.toFile()).getRGB(780, 580);
            return List.of(0, 8, 16).stream()
                    .allMatch(shift -> Math.abs(((found >> shift) & 0xff) - ((colour >> shift) & 0xff)) < TOLERANCE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + picture, e);
        }
    }

    private static void listenOnTheNetwork(HostFiles files) {
        files.removeSessionHelper();
        Path file = files.directory().resolve("etc/xrdp/xrdp.ini");
        try {
            Files.writeString(file, Files.readString(file).replace("port=tcp://127.0.0.1:", "port="));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot change " + file, e);
        }
    }

    private static DesktopHost withShadowServer(DesktopHost host) {
        host.start("shadow", List.of("sh", "-c", """
                export DISPLAY=:5 HOME=/tmp
                Xvfb :5 -screen 0 800x600x24 -nolisten tcp -noreset &
                until xsetroot -solid '#%06x'; do sleep 0.1; done
                exec "$(command -v freerdp-shadow-cli || command -v freerdp-shadow-cli3)" /port:%d -auth
                """.formatted(SHADOW_COLOUR, DesktopHost.DOOR_PORT)));
        Waiting.until("the shadow server listens", LIMIT, () -> host.isListening(DesktopHost.DOOR_PORT));
        return host;
    }

    private static String startGateway(DesktopHost machine, TestCluster cluster) {
        int broker = cluster.endpoints().get(0).port();
        machine.reachLoopback(broker);
        machine.start(
                "gateway",
                List.of(
                        Installation.ofThisBuild().home().resolve("bin/usher").toString(),
                        "gateway",
                        "--ports=" + machine.gateway() + "=desktop",
                        "--agentless-hosts-listen=" + machine.endpoint(),
                        "--agentless-hosts-check-port=" + AGENT_CHECK_PORT,
                        "--brokers=127.0.0.1:" + broker));
        Waiting.until("the gateway listens", LIMIT, () -> machine.isListening(DesktopHost.GATEWAY_PORT));
        return machine.gateway();
    }
}
