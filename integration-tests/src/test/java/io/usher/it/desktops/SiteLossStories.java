package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.fixture.Destructive;
import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A site loses its brokers for good while a user works. */
@Stories
@Tag("desktops")
class SiteLossStories {
    private static final String PASSPHRASE = "kept in the password manager";

    /** Once Xfce is up, replaces the maximized terminal by three windows side by side. */
    private static final String ARRANGE = """
            cd
            timeout 20 sh -c "until wmctrl -m | grep -q Xfwm4 && wmctrl -l | grep -q xfce4-panel; do sleep 1; done"
            place() { timeout 20 sh -c "until wmctrl -x -r $1 -e 0,$2; do sleep 1; done"; }
            wmctrl -x -r xterm -b remove,maximized_vert,maximized_horz
            place xterm 170,450,410,190
            printf "%s\\n" "Monday" "" "- Send the offer to the harbour office" "- Check the March invoices" >notes.txt
            mousepad notes.txt &
            galculator &
            place mousepad 170,70,410,320
            place galculator 860,70,-1,-1
            """;

    private final InstalledSite site;

    SiteLossStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    @Destructive
    void aBackupScheduledInTheConsoleRestoresTheSiteAndADesktopOutlivesAllBrokers(@TempDir Path folder)
            throws Exception {
        LabServer first = site.brokers().get(0);
        LabServer last = site.brokers().get(2);
        Hypervisor spare = site.spare();
        spare.tearDown();
        OpenSession session = OpenSession.start(site, site.newUser("alice"));
        try (ConsoleAdministration administration = new ConsoleAdministration(site, folder)) {
            administration.prepareTheSite();
            administration.replaceCarolsPhone();
            administration.scheduleBackups(PASSPHRASE);
            first.type("cp $(ls -t /var/lib/usher-backups/*.backup | head -n 1) site.backup");
            first.copyTo(spare.server(), "site.backup");
            savesABackupAsRoot(first);
            administration.undoSignInSettings();
            assertThat(site.usher("host history h1")).as("the present load").contains("%");

            loseUnderAnOpenTab(first, session.user());
            session.reconnect();

            site.brokers().get(1).close();
            administration.awaitAlertFrom(last);
            last.close();

            restore(spare.server(), first.address());
            session.reconnect();
            administration.carolOpensHerApplication("https://" + first.address() + "/");
        }
    }

    private static void savesABackupAsRoot(LabServer broker) {
        broker.type("echo " + PASSPHRASE + " >passphrase");
        assertThat(broker.type("usher backup save manual.backup --passphrase-file passphrase --timeout 60s"))
                .contains("DIGEST");
    }

    private void loseUnderAnOpenTab(LabServer first, LabUser alice) throws IOException {
        RunningScript browser =
                site.startBrowser("first-desktop.mjs", site.portal(0), site.portal(1), alice.password());
        browser.awaitOutput("the desktop is shown");
        site.awaitProgram(alice, "xfce4-panel");

        first.close();

        // Only for the screenshot that ends the script, so it cannot fail the story.
        site.inSession(alice, "setsid -f sh -c '" + ARRANGE + "' >/dev/null 2>&1");
        browser.awaitSuccess();
    }

    /** Nothing is done on the host or on the administrator's machine. */
    private void restore(LabServer spare, String address) {
        site.lab().changeAddress(spare, address);
        spare.type("echo " + PASSPHRASE + " >passphrase");
        assertThat(spare.type("usher site restore site.backup --passphrase-file passphrase"))
                .contains("Site bremen is restored");
        spare.awaitLog("usher-broker", "host h1 registered");
        spare.fetchFromPortal("https://" + address + "/healthz");
    }
}
