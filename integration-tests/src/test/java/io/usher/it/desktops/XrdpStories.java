package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.usher.it.fixture.Destructive;
import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Administrators upgrade xrdp and change its settings under a host that has joined. */
@Stories
@Tag("desktops")
class XrdpStories {
    private static final String INSTALL_BACKPORT =
            "apt-get install --yes --target-release trixie-backports xrdp xorgxrdp";
    private static final String RELOAD = "systemctl kill --kill-who=main --signal=HUP xrdp-sesman";

    private final InstalledSite site;

    XrdpStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void theCheckNamesWrongKeysAndAUserOutsideXrdpsGroupIsToldSo() throws IOException {
        awaitCheck("tab channel +ok +xrdp-chansrv answers");
        String sesman = site.host().type("cat /etc/xrdp/sesman.ini | tee sesman.ini");
        site.afterStory(() -> site.host().type("cp sesman.ini /etc/xrdp && groupdel tsusers && " + RELOAD));
        site.host().type("sed -i s/^Policy=.*/Policy=UBD/ /etc/xrdp/sesman.ini && groupadd tsusers && " + RELOAD);
        awaitCheck("without Policy=Default in sesman.ini(?s:.*)only members of the group tsusers");

        site.host().type("usher host setup");

        assertThat(site.host().type("grep -v '^; Usher replaced: Policy' /etc/xrdp/sesman.ini"))
                .isEqualTo(sesman);
        run("tab-group.mjs");
    }

    @Test
    @Destructive
    void tabsWorkOnTheBackportWhicheverFilesItsUpgradeKeeps() throws IOException {
        assumeTrue(InstalledMachines.DEBIAN.equals("trixie"), "unsupported here: only Debian 13 has the backport");

        run("tab-upgrade.mjs", INSTALL_BACKPORT + " -o Dpkg::Options::=--force-confold");
        awaitCheck("updates +ok(?s:.*)xrdp settings +ok .*\\ntab channel +ok");
        run("tab-desktop.mjs", "H.264");
        run("sound.mjs", "Desktop", "tone");
        new PipelineStories(site).play("H.264");

        site.host().type(INSTALL_BACKPORT + " --reinstall -o Dpkg::Options::=--force-confask,confnew");
        awaitCheck("updates +ok(?s:.*)applications +ok(?s:.*)xrdp settings +ok .*\\ntab channel +ok");
        assertThat(site.host().type("cat /etc/pam.d/xrdp-sesman")).contains("pam_limits", "check-one-time-password");
        assertThat(site.host().type("cat /etc/xrdp/gfx.toml")).contains("Set by Usher");
        run("tab-application.mjs");
        site.afterStory(() -> site.usher("resource update editor --no-block-transfers --yes"));
        run("print.mjs", site.newUser().name());
    }

    @Test
    @Destructive
    void theOtherStoriesOfTheTabPassOnTheBackport() throws Throwable {
        assumeTrue(InstalledMachines.DEBIAN.equals("trixie"), "unsupported here: only Debian 13 has the backport");
        site.host().type(INSTALL_BACKPORT + " -o Dpkg::Options::=--force-confold");
        awaitCheck("updates +ok(?s:.*)xrdp settings +ok");

        TabStories tab = new TabStories(site);
        for (Executable story : List.<Executable>of(
                tab::aCrashedClientIsRestartedUntilItKeepsCrashing,
                tab::theHelpDeskSeesADesktopOfAnySizeAndTypesArrowKeys,
                tab::windowsAndMacKeyboardsAndATouchScreenWork,
                tab::aTransferOutlivesAnApplicationAReconnectAndTheIdleTimeout,
                tab::aSlowApplicationIsAnnouncedAndLockScreenDisconnects,
                new SoundStories(site)::aSessionWithOnlyApplicationsPlaysATone)) {
            story.execute();
            site.reset();
        }
    }

    private void awaitCheck(String pattern) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(site.attempt("host check h1").output()).containsPattern(pattern));
    }

    /** Runs a script as a new user, whose session then ends. */
    private void run(String script, String... more) throws IOException {
        LabUser user = site.newUser();
        site.runInBrowser(
                script,
                Stream.concat(Stream.of(site.portal(0), user.name(), user.password()), Stream.of(more))
                        .toArray(String[]::new));
        site.logOff(user);
    }
}
