package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.fixture.Destructive;
import io.usher.it.fixture.Stories;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A site loses its brokers for good while a user works. */
@Stories
@Tag("desktops")
class SiteLossStories {
    private static final String BACKUP = " site.backup --passphrase-file passphrase";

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
    void aDesktopOutlivesTheFirstBrokerAndThenAllOfThem() throws IOException {
        LabServer first = site.brokers().get(0);
        Hypervisor spare = site.spare();
        spare.tearDown();
        LabUser alice = site.newUser("alice");
        OpenSession session = OpenSession.start(site, alice);
        first.type("head -c 24 /dev/urandom | base64 >passphrase && usher backup save --timeout 60s" + BACKUP);
        first.copyTo(spare.server(), "site.backup");
        first.copyTo(spare.server(), "passphrase");
        RunningScript browser =
                site.startBrowser("first-desktop.mjs", site.portal(0), site.portal(1), alice.password());
        browser.awaitOutput("the desktop is shown");
        site.awaitProgram(alice, "xfce4-panel");

        first.close();

        // Only for the screenshot that ends the script, so it cannot fail the story.
        site.inSession(alice, "setsid -f sh -c '" + ARRANGE + "' >/dev/null 2>&1");
        browser.awaitSuccess();
        session.reconnect();

        site.brokers().subList(1, 3).forEach(LabServer::close);

        restore(spare.server(), first.address());
        session.reconnect();
    }

    /** Nothing is done on the host or on the administrator's machine. */
    private void restore(LabServer spare, String address) {
        site.lab().changeAddress(spare, address);
        assertThat(spare.type("usher site restore" + BACKUP)).contains("Site bremen is restored");
        spare.awaitLog("usher-broker", "host h1 registered");
        spare.fetchFromPortal("https://" + address + "/healthz");
    }
}
