package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tabs of a user and of the help desk show what is on the host's screen. */
@Stories
@Tag("desktops")
class TabStories {

    private final InstalledSite site;

    TabStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void aDesktopMatchesTheHostsScreenWhileWindowsAreCoveredAndMaximized() throws IOException {
        runAs(site.newUser(), "tab-desktop.mjs");
    }

    @Test
    void anApplicationMatchesTheHostsScreenWhileItIsCoveredAndMaximized() throws IOException {
        runAs(site.newUser(), "tab-application.mjs");
    }

    @Test
    void aCrashedClientIsRestartedUntilItKeepsCrashing() throws IOException {
        LabUser user = site.newUser();

        runAs(user, "tab-crash.mjs");

        assertThat(site.brokers().get(0).type("journalctl --unit usher-gateway"))
                .containsPattern("RDP client crashed user=" + user.name() + " .*panicked at");
    }

    @Test
    void theHelpDeskSeesADesktopOfAnySizeAndTypesArrowKeys() throws IOException {
        runAs(site.newUser(), "tab-help.mjs");
    }

    private void runAs(LabUser user, String script) throws IOException {
        site.runInBrowser(script, site.portal(0), user.name(), user.password());
    }
}
