package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an administrator sets in the console holds at the user's screen. */
@Stories
@Tag("desktops")
class ConsoleStories {

    @Test
    void aHostAndALicenceAreKeptForOneUser(InstalledSite site) throws IOException {
        await("the sessions of earlier stories end, since they would keep the owner out")
                .atMost(InstalledSite.LIMIT)
                .untilAsserted(
                        () -> assertThat(site.usher("session list --host h1")).doesNotContain("h1"));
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
