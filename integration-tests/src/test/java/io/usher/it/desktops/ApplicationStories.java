package io.usher.it.desktops;

import io.usher.it.browser.BrowserScript;
import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Published applications in Chromium and in xfreerdp. The steps are in {@code application-stories.mjs}. */
@Stories
@Tag("desktops")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ApplicationStories {
    private final PortalLab lab;

    ApplicationStories(PortalLab lab) {
        this.lab = lab;
    }

    @BeforeAll
    static void assumeTools() {
        BrowserScript.assumeTools();
    }

    @Test
    void applicationFillsTheScreenButDialogsAndMessagesDoNot() throws IOException {
        lab.playApplicationStory("firstApplication");
    }

    @Test
    void applicationsJoinTheSessionAfterFailoverAndAgentRestart() throws IOException {
        lab.playApplicationStory("furtherApplications");
    }

    @Test
    void reconnectingTabStartsNothing() throws IOException {
        lab.playApplicationStory("reconnects");
    }

    @Test
    void desktopOpensOverRunningApplications() throws IOException {
        lab.playApplicationStory("desktop");
    }

    @Test
    void sessionEndsWithItsLastApplicationOrAFailedLaunch() throws IOException {
        lab.playApplicationStory("sessionEnd");
    }

    @Test
    void clientCannotChooseTheCommand() throws IOException {
        lab.playApplicationStory("commandOfClient");
    }

    @Test
    void closingAnApplicationFreesItsLicence() throws IOException {
        lab.playApplicationStory("licence");
    }

    @Test
    void sessionsOfOneUserNeverShareAnXServer() throws IOException {
        lab.playApplicationStory("severalSessions");
    }

    @Test
    void sessionSharingOpensASecondApplicationBesideTheFirst() throws IOException {
        lab.playApplicationStory("sessionSharing");
    }

    @Test
    void userGetsThePrelaunchedApplication() throws IOException {
        lab.playApplicationStory("prelaunch");
    }
}
