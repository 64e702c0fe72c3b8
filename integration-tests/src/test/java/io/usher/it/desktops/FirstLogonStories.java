package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.fixture.Stories;
import io.usher.proto.v1.Assignment;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a user sees first on a new site. */
@Stories
@Tag("desktops")
class FirstLogonStories {

    private final InstalledSite site;

    FirstLogonStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void thePortalHasACertificateForItsAddressAndItsName() {
        for (int number : List.of(0, 1)) {
            LabServer broker = site.brokers().get(number);
            assertThat(broker.fetchFromPortal(site.portal(number))).containsIgnoringCase("<!doctype html>");
            broker.fetchFromPortal("--cacert " + FailoverMachines.SHARED_CA
                    + " --resolve desktops.example.net:443:127.0.0.1 https://desktops.example.net/healthz");
        }
    }

    @Test
    void aUserReplacesAnInitialPasswordAndOpensAnApplication() throws IOException {
        LabUser user = site.newUser();
        site.host().type("chage --lastday 0 " + user.name());

        site.runInBrowser("first-application.mjs", site.portal(0), user.name(), user.password(), "Welcome-2-Bremen");

        site.awaitProgram(user, "xterm");
        site.awaitProgram(user, "tint2");
        assertThat(site.host().type("cat /proc/$(systemctl show --value -p MainPID usher-agent)/maps"))
                .contains("/usr/lib/usher/lib/native/com/sun/jna/")
                .as("PAM modules run in a helper process")
                .doesNotContain("/security/pam_");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(site.usher("report failures"))
                        .containsPattern("sign-in-failed +" + user + " .*password-expired"));
    }

    @Test
    void theFirstDesktopAsksForNoPassword() throws IOException {
        LabUser user = site.newUser();
        Assignment desktop = OpenSession.assign(site, user, "desktop");
        site.afterStory(site.lab().connect(user, desktop.getEndpoint(), desktop.getTicket(), 0));

        // xiccd registers the screen with colord. A prompt could come at any time, so ask polkit whether it would.
        site.awaitProgram(user, "xiccd");
        for (String action : List.of("create-device", "create-profile")) {
            String check = "pkcheck --process " + site.processes(user, "xiccd").get(0)
                    + " --action-id org.freedesktop.color-manager." + action;
            assertThat(site.host().type(check + "; echo status $?"))
                    .as("allowed or refused, without authentication")
                    .containsPattern("status [01]\n");
        }
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(
                                site.inSession(user, "wmctrl -lx || true").lines())
                        .anyMatch(window -> window.contains("xfdesktop"))
                        .allMatch(window -> window.contains("xfdesktop") || window.contains("xfce4-panel")));
    }
}
