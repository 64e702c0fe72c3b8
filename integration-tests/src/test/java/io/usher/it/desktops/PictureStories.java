package io.usher.it.desktops;

import io.usher.it.browser.BrowserScript;
import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The decoders of a tab against this machine's xrdp. {@link TabStories} has that of Debian 13. */
@Stories
@Tag("desktops")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class PictureStories {

    private final PortalLab lab;

    PictureStories(PortalLab lab) {
        this.lab = lab;
    }

    @Test
    void pictureMatchesTheHostsScreenWithEachDecoderAndBrowser() throws IOException {
        BrowserScript.assumeTools();

        lab.playStory("portal-picture.mjs", "picture", Map.of());
    }
}
