package io.usher.it.desktops;

import static io.usher.it.desktops.PortalLab.ALICE;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.browser.BrowserScript;
import io.usher.it.desktops.DesktopPortals.RunningPortal;
import io.usher.it.fixture.Stories;
import io.usher.it.signin.Nginx;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real desktops of xrdp in a tab. The steps are in {@code portal-stories.mjs}. */
@Stories
@Tag("desktops")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class PortalStories {
    private final PortalLab lab;

    PortalStories(PortalLab lab) {
        this.lab = lab;
    }

    @BeforeAll
    static void assumeTools() {
        BrowserScript.assumeTools();
    }

    @Test
    void newUserChangesHerPasswordAndWorksByKeyboard() throws IOException {
        String initial = "from the welcome letter";
        changeAccounts(lab.hosts().get(0), "echo 'alice:" + initial + "' | chpasswd && chage --lastday 0 alice");
        changeAccounts(lab.hosts().get(1), "userdel alice");

        lab.playDesktopStory("firstLogon", Map.of("initialPassword", initial));

        lab.hosts().forEach(host -> host.machine().run("sh", "-c", "umount --lazy /etc && rm -r /tmp/etc"));
    }

    /** The account files are mount points, which cannot be replaced, so the host gets a copy of all of /etc first. */
    private static void changeAccounts(DesktopHost host, String commands) {
        host.machine().run("sh", "-c", "cp --archive /etc /tmp/etc && mount --bind /tmp/etc /etc && " + commands);
    }

    @Test
    void clipboardAndFilesGoBothWays() throws IOException {
        lab.playDesktopStory("clipboardAndFiles");
    }

    @Test
    void desktopFollowsTheSizeOfTheWindow() throws IOException {
        lab.playDesktopStory("resize");
    }

    @Test
    void blockedTransfersStopOneDirectionAndLeaveSound() throws IOException {
        lab.playDesktopStory("blockTransfers");
    }

    @Test
    void tabSaysWhyItWasDisconnected() throws IOException {
        int earlier = lab.accessRecordOf(ALICE).size();

        lab.playDesktopStory("disconnects");

        assertThat(lab.accessRecordOf(ALICE).stream().skip(earlier))
                .containsSubsequence(
                        "KIND_CONNECT 127.0.0.1 resources/desktop hosts/h1 ticket",
                        "KIND_DISCONNECT 127.0.0.1 resources/desktop hosts/h1 ",
                        "KIND_CONNECT 127.0.0.1 resources/desktop hosts/h1 ticket");
    }

    @Test
    void tileMenuRestartsAndLogsOff() throws IOException {
        lab.playDesktopStory("tileMenu");
    }

    @Test
    void firefoxTypesPastesAndUploads() throws IOException {
        lab.playDesktopStory("firefox");
    }

    @Test
    void helpDeskWatchesAndControlsWithConsent() throws IOException {
        int earlier = lab.accessRecordOf(ALICE).size();

        lab.playDesktopStory("screenSharing");

        assertThat(lab.accessRecordOf(ALICE).stream().skip(earlier))
                .filteredOn(event -> event.startsWith("KIND_SHADOW"))
                .map(event -> event.substring(event.lastIndexOf(' ') + 1))
                .containsExactly("view-declined", "view-accepted", "control-accepted");
    }

    @Test
    void tabComesBackAfterNetworkGatewayAndPrimaryFail() throws IOException {
        int earlier = lab.accessRecordOf(ALICE).size();
        RunningPortal doomed = lab.startGateway();

        lab.playDesktopStory(
                "failover",
                Map.of(
                        "doomed",
                        Map.of("port", doomed.port(), "pid", doomed.process().pid())));

        assertThat(lab.accessRecordOf(ALICE).stream().skip(earlier))
                .containsSubsequence(
                        "KIND_SIGN_IN 127.0.0.1   host-account",
                        "KIND_LAUNCH 127.0.0.1 resources/desktop hosts/h1 new-session",
                        "KIND_LOGON 127.0.0.1 resources/desktop hosts/h1 password",
                        "KIND_CONNECT 127.0.0.1 resources/desktop hosts/h1 ticket",
                        // There is no disconnect if the tab is back before the host's next report.
                        "KIND_LAUNCH 127.0.0.1 resources/desktop hosts/h1 existing-session",
                        "KIND_CONNECT 127.0.0.1 resources/desktop hosts/h1 ticket",
                        "KIND_SESSION_END 127.0.0.1 resources/desktop hosts/h1 gone-from-host");
    }

    @Test
    void identityProviderSignsInAndOut() throws IOException {
        // No host knows it, so that only a one-time password lets bob in.
        String password = "known to the provider alone";
        lab.provider().user("bob", password);
        int earlier = lab.provider().signOuts();

        lab.playDesktopStory("identityProvider", Map.of("providerPassword", password));

        assertThat(lab.provider().signOuts()).isEqualTo(earlier + 1);
    }

    @Test
    void tabletWorksThroughAProxyOnAHostWithoutHelper() throws Exception {
        lab.ensureHostWithoutHelper();
        try (Nginx proxy = lab.startProxy()) {
            lab.playDesktopStory("tablet", Map.of("proxy", proxy.url()));
        }
    }
}
