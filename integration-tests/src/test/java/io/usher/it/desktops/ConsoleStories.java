package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an administrator sets in the console holds at the user's screen. */
@Stories
@Tag("desktops")
class ConsoleStories {

    private final InstalledSite site;

    ConsoleStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void aHostAndALicenceAreKeptForOneUser() throws IOException {
        LabUser owner = site.newUser();
        LabUser other = site.newUser();
        site.usher("resource create planner --display-name Planner --command-line xterm --pool office");
        site.afterStory(() -> site.usher("resource delete planner --yes"));

        site.runInBrowser(
                "host-administration.mjs",
                "reserveHostAndLicence",
                site.portal(0),
                owner.name(),
                owner.password(),
                other.name(),
                other.password());

        assertThat(site.processes(owner, "xterm")).hasSize(1);
        assertThat(site.processes(other, "Xorg")).isEmpty();
    }
}
