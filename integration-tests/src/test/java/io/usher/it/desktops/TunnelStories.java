package io.usher.it.desktops;

import static io.usher.it.desktops.PortalLab.ALICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Lists;
import io.usher.it.client.PortalClient;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.Waiting;
import io.usher.it.desktops.DesktopPortals.RunningPortal;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.signin.Nginx;
import io.usher.proto.v1.Session;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A user opens the portal's .rdp file in xfreerdp, which reaches real xrdp through RD Gateway tunnels. */
@Stories
@Tag("desktops")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class TunnelStories {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final PortalLab lab;
    private final DesktopLab machines;
    private final DesktopSite site;
    private final DesktopHost host;

    TunnelStories(PortalLab lab) {
        this.lab = lab;
        this.machines = lab.machines();
        this.site = lab.site();
        this.host = lab.hosts().get(0);
    }

    @Test
    void fileOpensTheSameDesktopAtAnyGatewayAndThroughAProxy(Workspace workspace) throws Exception {
        RunningPortal doomed = lab.startGateway();
        RunningPortal other = lab.gateway();
        Nginx proxy = workspace.keep(lab.startProxy());
        String file = lab.downloadRdpFile(ALICE, doomed);
        Path route = workspace.folder().resolve("route.sh");
        routeTo(doomed, route);
        int shared = startSharedAddress(workspace, route);
        DesktopClient window = open("websocket", moved(file, doomed, shared), "+auto-reconnect");
        String session = site.awaitSession(ALICE, Session.State.STATE_ACTIVE).getName();
        String desktop = awaitDesktop();
        assertThat(doomed.log()).content().contains("tunnel=websocket");

        open("forged", file.replace(PortalClient.token(file), altered(PortalClient.token(file))))
                .awaitEnd(LIMIT);
        assertThat(machines.clientLog(ALICE)).content().contains("E_PROXY_COOKIE_AUTHENTICATION_ACCESS_DENIED");
        assertThat(window.isConnected()).isTrue();

        String fence = site.awaitSession(ALICE, Session.State.STATE_ACTIVE).getFence();
        routeTo(other, route);
        doomed.process().kill();
        awaitReconnect(session, fence);
        assertThat(awaitDesktop()).isEqualTo(desktop);
        assertThat(window.isConnected()).isTrue();

        window.close();
        site.awaitState(session, Session.State.STATE_DISCONNECTED);
        window = open("two-connections", moved(file, doomed, other.port()), withoutWebSockets());
        site.awaitState(session, Session.State.STATE_ACTIVE);
        assertThat(awaitDesktop()).isEqualTo(desktop);
        assertThat(other.log()).content().contains("tunnel=two_connections");

        window.close();
        site.awaitState(session, Session.State.STATE_DISCONNECTED);
        window = open("proxied", moved(file, doomed, proxy.port()));
        site.awaitState(session, Session.State.STATE_ACTIVE);
        assertThat(awaitDesktop()).isEqualTo(desktop);

        loseMajorityForAWhile();
        assertThat(window.isConnected()).isTrue();
        site.awaitState(session, Session.State.STATE_ACTIVE);

        site.end(session);
        window.awaitEnd(LIMIT);
        site.awaitState(session, Session.State.STATE_ENDED);
        open("ended", moved(file, doomed, other.port())).awaitEnd(LIMIT);
        assertThat(other.log()).content().contains("belongs to a session that has ended");
        assertThat(List.of(doomed.log(), other.log()))
                .allSatisfy(log -> assertThat(log).content().doesNotContain(PortalClient.token(file)));
    }

    @Test
    void aSignOutClosesTheTunnelAndKeepsTheDesktop() throws Exception {
        String file = lab.downloadRdpFile(ALICE, lab.gateway());
        DesktopClient window = open("locked", file, "+auto-reconnect", "/auto-reconnect-max-retries:1");
        String session = site.awaitSession(ALICE, Session.State.STATE_ACTIVE).getName();
        String desktop = awaitDesktop();

        lockScreen();
        window.awaitEnd(LIMIT);
        open("after-lock", file).awaitEnd(LIMIT);
        assertThat(lab.gateway().log()).content().contains("is from before the screen lock");
        site.awaitState(session, Session.State.STATE_DISCONNECTED);

        window = open("signed-out", lab.downloadRdpFile(ALICE, lab.gateway()));
        site.awaitState(session, Session.State.STATE_ACTIVE);

        new CommandLine(lab.cluster().endpoints()).run("sign-out", ALICE.name(), "--yes");

        window.awaitEnd(LIMIT);
        site.awaitState(session, Session.State.STATE_DISCONNECTED);
        assertThat(host.desktopOf(ALICE)).contains(desktop);
    }

    /** Runs the command that the session helper has given the desktop. */
    private void lockScreen() {
        String find = "cat /proc/[0-9]*/environ 2>/dev/null | tr '\\0' '\\n' | sed -n 's/^USHER_LOCK_COMMAND=//p'";
        host.machine()
                .run(
                        "timeout",
                        String.valueOf(LIMIT.toSeconds()),
                        "sh",
                        "-c",
                        "until lock=$(" + find + " | tail -n 1); [ -n \"$lock\" ]; do sleep 0.1; done; $lock");
    }

    /** Returns the port of a relay that reads its route anew for each connection. */
    private static int startSharedAddress(Workspace workspace, Path route) {
        int port = FreePorts.next(1);
        Path log = workspace.folder().resolve("shared-address.log");
        OsProcess relay = OsProcess.start(
                "shared address",
                List.of(
                        "socat",
                        "-d",
                        "-d",
                        "TCP4-LISTEN:" + port + ",bind=127.0.0.1,fork,reuseaddr",
                        "EXEC:sh " + route),
                log);
        workspace.<AutoCloseable>keep(relay::kill);
        await().atMost(LIMIT).untilAsserted(() -> assertThat(log).content().contains("listening on"));
        return port;
    }

    private static void routeTo(RunningPortal gateway, Path route) throws IOException {
        Files.writeString(route, "exec socat - TCP4:127.0.0.1:" + gateway.port());
    }

    private void awaitReconnect(String session, String oldFence) {
        Waiting.until("the client has reconnected by itself", LIMIT, () -> {
            Session now = site.awaitSession(ALICE, Session.State.STATE_ACTIVE);
            return now.getName().equals(session) && !now.getFence().equals(oldFence) && now.getTicketRedeemed();
        });
    }

    /** Lasts until the gateway has given up a call to the brokers. */
    private void loseMajorityForAWhile() {
        List<ServerProcess> secondaries = lab.cluster().secondaries();
        try {
            secondaries.forEach(ServerProcess::pause);
            assertThatThrownBy(() -> lab.downloadRdpFile(ALICE, lab.gateway())).hasMessageContaining("answered 503");
        } finally {
            secondaries.forEach(ServerProcess::resume);
        }
        lab.cluster().awaitPrimary();
    }

    /** FreeRDP 3 has renamed the option. */
    private static String withoutWebSockets() {
        return (Files.exists(Path.of("/usr/bin/xfreerdp3")) ? "/gateway:type:" : "/gt:") + "http,no-websockets";
    }

    private static String altered(String token) {
        StringBuilder altered = new StringBuilder(token);
        int middle = token.length() / 2;
        altered.setCharAt(middle, token.charAt(middle) == 'A' ? 'B' : 'A');
        return altered.toString();
    }

    /** Stands in for an address that several gateways share. */
    private static String moved(String file, RunningPortal doomed, int port) {
        return file.replace("127.0.0.1:" + doomed.port(), "127.0.0.1:" + port);
    }

    private DesktopClient open(String name, String file, String... options) throws IOException {
        Path saved = Files.writeString(machines.clientHome().resolve(name + ".rdp"), file);
        return machines.openOnLoopback(ALICE, Lists.asList(saved.toString(), options));
    }

    /** Waits until the window shows the terminal, whose letters have many shades, and returns the desktop's id. */
    private String awaitDesktop() {
        Path picture = machines.clientHome().resolve("tunnel.png");
        Waiting.until("the desktop is drawn", LIMIT, () -> {
            machines.screenshot(picture);
            return host.hasClient() && DesktopLab.coloursIn(picture, 0) > 12;
        });
        return host.desktopOf(ALICE).orElseThrow();
    }
}
