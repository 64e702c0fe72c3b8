package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        site.afterStory(() -> site.usher("resource update editor --no-block-transfers --yes"));

        site.runInBrowser(
                "print.mjs",
                site.portal(0),
                user.name(),
                user.password(),
                site.newUser().name());
    }

    @Test
    void oneUserNeitherFillsNorBlocksThePrinter() {
        LabUser greedy = site.newUser();
        LabUser colleague = site.newUser();
        site.afterStory(() -> site.host().type("cancel -a -x && cupsenable Usher-PDF"));

        typeAs(greedy.name(), "for i in $(seq 60); do echo held | lp -H hold; done");
        await().atMost(LIMIT).until(() -> site.host().type("lpstat -o").lines().count(), jobs -> jobs == 50);
        site.host().type("cancel -a -x");

        typeAs(greedy.name(), "printf \"%%!PS\\n{} loop\\n\" | lp");
        typeAs(colleague.name(), "echo waiting | lp -t waiting");
        await().atMost(LIMIT)
                .until(() -> site.attempt("host check h1").output(), text -> text.contains("others wait for the job"));
        await().atMost(LIMIT.multipliedBy(2)).until(() -> Files.exists(printout(colleague.name(), "waiting")));

        site.host().type("cupsdisable Usher-PDF");
        assertThat(site.attempt("host check h1").output()).contains("Usher-PDF is stopped");
    }

    @Test
    void aUserWhoseNameHasADomainPrints() {
        String ben = "ben@corp.example";
        site.host().type("useradd --badname --create-home " + ben + " && usher host setup");
        site.afterStory(() -> site.host().type("userdel --remove " + ben));

        typeAs(ben, "echo text | lp -t letter");

        await().atMost(LIMIT).until(() -> Files.exists(printout(ben, "letter")));
        assertThat(site.host().type("cat /etc/cups/cupsd.conf")).doesNotContain("<Policy usher>");

        typeAs(ben, "lp -t two /etc/hostname /etc/hostname");
        site.afterStory(() -> site.host().type("cancel -a -x"));

        await().atMost(LIMIT).until(() -> site.host().type("lpstat -l -o").contains("more than one document"));
        assertThat(printout(ben, "two")).doesNotExist();
    }

    private void typeAs(String user, String line) {
        site.host().type("setsid -w runuser -u " + user + " -- sh -c '" + line + "'");
    }

    private Path printout(String user, String title) {
        return site.host().file("/home/" + user + "/Usher printouts/" + title + ".pdf");
    }

    @Test
    void cupsListensOnlyOnLoopback() {
        String sockets = site.host().type("lpstat -r >/dev/null && ss -Hlntup | awk '/cups/ { print $5 }'");

        assertThat(sockets.lines()).isNotEmpty().isSubsetOf("127.0.0.1:631", "[::1]:631");
    }
}
