package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a tab gains from RDP's dynamic channels. {@link XrdpStories} repeats it with H.264. */
@Stories
@Tag("desktops")
class PipelineStories {

    private final InstalledSite site;

    PipelineStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void aTabShowsAFilmRecordsAToneAndHasASecondMonitor() throws IOException {
        assumeTrue(InstalledMachines.DEBIAN.equals("trixie"), "unsupported here: xrdp 0.9 has no graphics pipeline");

        play("progressive RemoteFX");
    }

    void play(String codec) throws IOException {
        assertThat(site.attempt("host check h1").output()).containsPattern("codec +ok +" + codec);
        site.usher("resource update desktop --multiple-monitors true --microphone true");
        LabUser user = site.newUser();

        site.runInBrowser("tab-pipeline.mjs", site.portal(0), user.name(), user.password(), codec);

        site.logOff(user);
        site.usher("resource update desktop --no-block-transfers --yes");
    }
}
