package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Files and printouts pass between a published application and the browser. */
@Stories
@Tag("desktops")
class PrintStories {

    private final InstalledSite site;

    PrintStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void anUploadedFileIsEditedAndPrintedUntilDownloadsAreBlocked() throws IOException {
        LabUser user = site.newUser();
        site.afterStory(() -> site.usher("resource update editor --no-block-transfers"));

        site.runInBrowser(
                "print.mjs",
                site.portal(0),
                user.name(),
                user.password(),
                site.newUser().name());
    }

    @Test
    void cupsListensOnlyOnLoopback() {
        String sockets = site.host().type("lpstat -r >/dev/null && ss -Hlntup | awk '/cups/ { print $5 }'");

        assertThat(sockets.lines()).isNotEmpty().isSubsetOf("127.0.0.1:631", "[::1]:631");
    }
}
