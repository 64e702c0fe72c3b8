package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the packages do to a host, and what they leave behind. */
@Stories
@Tag("desktops")
class PackageStories {
    /** What the README of earlier releases told administrators to run. */
    private static final String RELEASED_LINE =
            "apt install ./usher.deb xrdp xfce4 openbox tint2 wmctrl x11-utils gxmessage";

    private static final String PAM_PROGRAM = "/usr/lib/usher/lib/check-one-time-password";
    private static final String SESMAN_PROCESS = "systemctl show --value -p MainPID xrdp-sesman";
    private static final String PRINTING =
            "lpstat -v 2>&1; ls /usr/lib/cups/backend; grep ^usher /etc/xrdp/xrdp.ini; :";

    private final InstalledSite site;

    PackageStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void aSessionSurvivesRemovalReinstallationAndLeaving() throws IOException {
        LabServer host = site.host();
        site.afterStory(this::joinAgain);
        OpenSession session = OpenSession.start(site);
        String sesman = host.type(SESMAN_PROCESS);
        long reloads = reloads();
        assertThat(host.type("test -x " + PAM_PROGRAM + " && cat /etc/pam.d/xrdp-sesman"))
                .contains(PAM_PROGRAM);

        assertThat(host.type("dpkg --remove usher-host usher && cat /etc/pam.d/xrdp-sesman"))
                .contains("@include common-auth")
                .doesNotContain(PAM_PROGRAM);
        assertHostIsRestored();

        // Now the host is like one that joined before there was a session helper.
        assertThat(site.machines().type("h1", RELEASED_LINE)).contains("run 'usher host setup'");
        assertHostIsRestored();
        Waiting.until(
                "the host is unhealthy",
                LIMIT,
                () -> site.usher("cluster status").contains("'usher host setup' has not been run"));
        assertThat(host.type("usher host setup && " + InstalledSite.SESMAN))
                .contains("\nDefaultWindowManager=/usr/lib/usher/lib/session/usher-session\n");
        assertThat(host.type(PRINTING)).contains("Usher-PDF: usher:/", "usher=true");
        assertThat(host.type(SESMAN_PROCESS))
                .as("a restart would lose the sessions")
                .isEqualTo(sesman);
        Waiting.until("sesman has reloaded for the removal and the setup", LIMIT, () -> reloads() == reloads + 2);

        site.machines().type("h1", "usher host leave --yes");
        assertHostIsRestored();
        session.assertRunning();
    }

    private void joinAgain() throws IOException {
        site.machines()
                .type(
                        "h1",
                        "dpkg --install usher-host.deb && usher host join " + site.newHostToken() + " --pool office");
    }

    private void assertHostIsRestored() {
        // Newer versions of xrdp need this key, with or without Usher.
        assertThat(site.host().type(InstalledSite.SESMAN).replace("\nSessionSockdirGroup=xrdp\n", "\n"))
                .isEqualTo(site.originalSesman());
        assertThat(site.host().type(PRINTING)).doesNotContain("usher");
    }

    private long reloads() {
        return Long.parseLong(site.host()
                .type("grep -c 'configuration reloaded' /var/log/xrdp-sesman.log")
                .strip());
    }
}
