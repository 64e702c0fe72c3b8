package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Stopwatch;
import io.usher.it.fixture.Stories;
import io.usher.it.signin.Slapd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Routine operations, and parts that run but do not work. */
@Stories
@Tag("desktops")
class DegradedStories {
    private static final String SCRIPT = "degraded.mjs";
    private static final String WORKSTATION = "10.99.0.1";
    private static final Duration TO_NOTICE = Duration.ofMinutes(2);

    private final InstalledSite site;

    DegradedStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void aUserGetsADesktopAfterRestartsAndTheAdministratorLearnsOfTheDirectory(@TempDir Path folder) throws Exception {
        LabUser hanna = site.newUser("hanna");
        MailServer mail = MailServer.start(site.host(), hanna.password());
        site.afterStory(() -> {
            site.usher("site config set --skip-test sign-in.host-accounts=true --yes");
            site.usher("site config unset sign-in mail");
        });
        try (Slapd directory =
                Slapd.start(folder, hanna.password(), WORKSTATION, site.lab().intoClientNetwork())) {
            Path password = Files.writeString(folder.resolve("password"), hanna.password());
            site.usher(("site config set mail.server=%s mail.from=usher@example.org mail.to=admins@example.org"
                            + " mail.user=usher --from-file mail.password=%s --from-file mail.ca=%s")
                    .formatted(mail.address(), password, mail.certificate()));
            site.usher("site config set " + directory.settings().replace("127.0.0.1", WORKSTATION));
            assertThat(site.usher("site config test sign-in.directory --user olga"))
                    .contains("olga has no account there");
            site.brokers().get(0).awaitLog("usher-gateway", "applied the site's sign-in.directory settings");

            play("restartXrdpAndStopTheAgent", hanna);
        }

        Stopwatch sinceStop = Stopwatch.createStarted();
        play("findTheDirectoryOnOverview", hanna);
        mail.awaitSubject("[Usher] Problem in site bremen: gateway-m");
        assertThat(sinceStop.elapsed()).isLessThan(TO_NOTICE);
        assertThat(site.usher("cluster status")).contains("the directory is unavailable");
    }

    @Test
    void aUserReadsOfAMissingHomeAndAShutdownAfterAnUpdateOfJava() throws IOException {
        LabUser user = site.newUser();
        // The new one would refuse to work for the running agent.
        String helper = site.host()
                .type("realpath /usr/lib/jvm/*/lib/jspawnhelper | sort -u")
                .strip();
        site.host().type("cp -p %1$s %1$s.old && cp --remove-destination /bin/false %1$s".formatted(helper));
        site.afterStory(() -> site.host().type("mv %1$s.old %1$s".formatted(helper)));

        play("explainAMissingHomeAndAShutdown", user);
    }

    @Test
    void aUserTypesOnWhileHerHostIsCutOffFromTheBrokersAndWhileItIsFrozen() throws IOException {
        LabUser user = site.newUser();
        try {
            site.runInBrowser(
                    "stalled-host.mjs",
                    site.portal(0),
                    user.name(),
                    user.password(),
                    site.host().freezer());
        } finally {
            site.host().setFrozen(false);
        }
    }

    private void play(String story, LabUser user) throws IOException {
        site.runInBrowser(SCRIPT, story, site.portal(0), user.name(), user.password());
    }
}
