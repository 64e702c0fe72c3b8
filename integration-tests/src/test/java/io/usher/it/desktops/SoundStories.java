package io.usher.it.desktops;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sound passes through the host's sound server. On Debian 12 the tab says that it cannot. */
@Stories
@Tag("desktops")
class SoundStories {

    private final InstalledSite site;

    SoundStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void aDesktopPlaysATone() throws IOException {
        playIn("Desktop");
    }

    @Test
    void aSessionWithOnlyApplicationsPlaysATone() throws IOException {
        playIn("terminal");
    }

    private void playIn(String resource) throws IOException {
        LabUser user = site.newUser();
        String expected = InstalledMachines.DEBIAN.equals("bookworm") ? "notice" : "tone";
        site.runInBrowser("sound.mjs", site.portal(0), user.name(), user.password(), resource, expected);
    }
}
