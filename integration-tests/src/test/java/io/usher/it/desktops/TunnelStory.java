package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.usher.it.client.PortalClient;
import io.usher.it.cluster.Waiting;
import io.usher.it.desktops.DesktopPortals.RunningPortal;
import io.usher.node.tls.ReloadedTls;
import io.usher.proto.v1.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** A user opens the portal's .rdp file in xfreerdp, which reaches real xrdp through RD Gateway tunnels. */
record TunnelStory(DesktopLab lab, DesktopSite site, DesktopHost host, LabUser user) {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /**
     * The gateways of the story.
     *
     * @param doomed gives out the file, and is killed
     * @param proxyPort of a reverse proxy in front of {@code other}
     * @param ca has issued their certificate
     */
    record Gateways(RunningPortal doomed, RunningPortal other, int proxyPort, Path ca) {}

    /** Runs for a user who has no session, and has none afterwards. */
    void tell(Gateways gateways) throws Exception {
        String file = download(gateways);
        DesktopClient window = open("websocket", file);
        String session = site.awaitSession(user, Session.State.STATE_ACTIVE).getName();
        String desktop = awaitDesktop();
        assertThat(gateways.doomed().log()).content().contains("tunnel=websocket");

        open("forged", file.replace(PortalClient.token(file), altered(PortalClient.token(file))))
                .awaitEnd(LIMIT);
        assertThat(lab.clientLog(user)).content().contains("E_PROXY_COOKIE_AUTHENTICATION_ACCESS_DENIED");
        assertThat(window.isConnected()).isTrue();

        gateways.doomed().process().kill();
        window.awaitEnd(LIMIT);
        site.awaitState(session, Session.State.STATE_DISCONNECTED);
        window = open("two-connections", moved(file, gateways, gateways.other().port()), "/gt:http,no-websockets");
        site.awaitState(session, Session.State.STATE_ACTIVE);
        assertThat(awaitDesktop()).isEqualTo(desktop);
        assertThat(gateways.other().log()).content().contains("tunnel=two_connections");

        window.close();
        site.awaitState(session, Session.State.STATE_DISCONNECTED);
        window = open("proxied", moved(file, gateways, gateways.proxyPort()));
        site.awaitState(session, Session.State.STATE_ACTIVE);
        assertThat(awaitDesktop()).isEqualTo(desktop);

        site.end(session);
        window.awaitEnd(LIMIT);
        site.awaitState(session, Session.State.STATE_ENDED);
        assertThat(List.of(gateways.doomed().log(), gateways.other().log()))
                .allSatisfy(log -> assertThat(log).content().doesNotContain(PortalClient.token(file)));
    }

    private String download(Gateways gateways) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {ReloadedTls.trust(gateways.ca())}, null);
        PortalClient portal = new PortalClient(gateways.doomed().port(), tls);
        portal.signIn(user.name(), user.password());
        return portal.rdpFile("desktop");
    }

    private static String altered(String token) {
        StringBuilder altered = new StringBuilder(token);
        int middle = token.length() / 2;
        altered.setCharAt(middle, token.charAt(middle) == 'A' ? 'B' : 'A');
        return altered.toString();
    }

    /** Stands in for an address that several gateways share. */
    private static String moved(String file, Gateways gateways, int port) {
        return file.replace("127.0.0.1:" + gateways.doomed().port(), "127.0.0.1:" + port);
    }

    private DesktopClient open(String name, String file, String... options) throws IOException {
        Path saved = Files.writeString(lab.clientHome().resolve(name + ".rdp"), file);
        return lab.openOnLoopback(user, Lists.asList(saved.toString(), options));
    }

    /** Waits until the window shows the terminal, whose letters have many shades, and returns the desktop's id. */
    private String awaitDesktop() {
        Path picture = lab.clientHome().resolve("tunnel.png");
        Waiting.until("the desktop is drawn", LIMIT, () -> {
            lab.screenshot(picture);
            return host.hasClient() && DesktopLab.coloursIn(picture, 0) > 12;
        });
        return host.desktopOf(user).orElseThrow();
    }
}
