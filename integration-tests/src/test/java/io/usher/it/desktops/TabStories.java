package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tabs of a user and of the help desk show what is on the host's screen, and pass on input and files. */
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

    @Test
    void windowsAndMacKeyboardsAndATouchScreenWork() throws IOException {
        runAs(site.newUser(), "tab-devices.mjs");
    }

    @Test
    void aTransferOutlivesAnApplicationAReconnectAndTheIdleTimeout() throws IOException {
        site.usher("pool update office --idle-timeout 1h");
        site.afterStory(() -> site.usher("pool update office --idle-timeout never"));

        runAs(site.newUser(), "tab-files.mjs");
    }

    @Test
    void aSlowApplicationIsAnnouncedAndLockScreenDisconnects() throws IOException {
        Files.writeString(
                site.host().file("/usr/local/bin/ledger"),
                "#!/bin/sh\nuntil test -e loaded; do sleep 0.2; done\nexec xterm\n");
        site.host().type("chmod 755 /usr/local/bin/ledger");
        site.usher("resource create ledger --display-name Ledger --command-line ledger --pool office");
        site.afterStory(() -> site.usher("resource delete ledger --yes"));

        runAs(site.newUser(), "tab-lock.mjs");
    }

    private void runAs(LabUser user, String script) throws IOException {
        site.runInBrowser(script, site.portal(0), user.name(), user.password());
    }
}
