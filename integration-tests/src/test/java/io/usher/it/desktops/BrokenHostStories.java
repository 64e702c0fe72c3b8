package io.usher.it.desktops;

import io.usher.it.browser.BrowserScript;
import io.usher.it.fixture.Destructive;
import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A user of the portal while a real host is broken. */
@Stories
@Tag("desktops")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class BrokenHostStories {
    private final PortalLab lab;

    BrokenHostStories(PortalLab lab) {
        this.lab = lab;
    }

    @BeforeAll
    static void assumeTools() {
        BrowserScript.assumeTools();
    }

    @Test
    void aTabWaitsForItsLostHostAndADesktopThatWasLeftBehindReturns() throws IOException {
        lab.playStory("portal-lost-host.mjs", "lostHost", Map.of());
    }

    /** It leaves h1 recovering, which would change where later stories are placed. */
    @Test
    @Destructive
    void theSameClickLandsOnAnotherHostOrSaysWhyNot() throws IOException {
        try (FilteredPort filtered = new FilteredPort()) {
            System.out.println(
                    lab.playStory("portal-broken-hosts.mjs", "brokenHosts", Map.of("filteredPort", filtered.number())));
        }
    }
}
