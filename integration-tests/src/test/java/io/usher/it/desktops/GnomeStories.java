package io.usher.it.desktops;

import static io.usher.it.desktops.GnomeHost.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What users get from a host with GNOME on Wayland. */
@Stories
@Tag("desktops")
class GnomeStories {

    private final InstalledSite site;
    private final GnomeHost gnome;

    GnomeStories(InstalledSite site) throws IOException {
        this.site = site;
        this.gnome = site.gnome();
    }

    @Test
    void aTabAndAnRdpClientAreBackAtTheirWindowsAfterThePrimaryIsUnplugged() throws IOException {
        gnome.publish("");
        LabUser inTab = gnome.newUser();
        LabUser inClient = gnome.newUser();
        FailoverMachines machines = new FailoverMachines(site);
        LabServer primary = machines.promoteHolder();
        Path file = site.host().file("/root/gnome.rdp");
        gnome.startBrowser("gnome-failover.mjs", inClient, file.toString()).awaitSuccess();
        assertThat(file).content().contains("prompt for credentials:i:1");
        site.afterStory(
                site.lab().openWithClientOf(site.host(), inClient, List.of("/root/gnome.rdp", "+auto-reconnect")));
        RunningScript tab = gnome.startBrowser("gnome-failover.mjs", inTab, "work");
        gnome.openTerminal(inClient);
        tab.awaitOutput("working");

        machines.unplug(primary);

        tab.process().writeLine("");
        gnome.typeInRdpClient(inClient, "touch after", "after");
        tab.awaitSuccess();
        assertThat(site.usher("report events --user " + inTab.name())).doesNotContain("without-ticket");
        site.lab().screenshot(Path.of("target/pictures/client-gnome.png"));
        machines.plugIn(primary);
        machines.awaitHealthy();
    }

    @Test
    void anRdpClientHasItsClipboardSoundAndMicrophone() throws IOException {
        if (Headset.IS_AVAILABLE) {
            Headset.start(site);
        }
        gnome.publish("--microphone true");
        LabUser user = gnome.newUser();
        String file = site.host().file("/root/gnome.rdp").toString();
        gnome.startBrowser("gnome-failover.mjs", user, file).awaitSuccess();
        site.afterStory(
                site.lab().openWithClientOf(site.host(), user, List.of("/root/gnome.rdp", "/sound"), Headset.VARIABLE));
        gnome.openTerminal(user);

        site.lab().onClientScreen("echo from-client | xclip -selection clipboard >/dev/null 2>&1");
        eventually(() -> gnome.inSession(user, "wl-paste 2>&1 || true"), "from-client");
        gnome.inSession(user, "wl-copy from-host >/dev/null 2>&1");
        eventually(() -> site.lab().onClientScreen("xclip -o -selection clipboard 2>&1 || true"), "from-host");

        if (Headset.IS_AVAILABLE) {
            gnome.inSession(user, "pw-play --raw - </dev/urandom >/dev/null 2>&1 &");
            eventually(() -> site.host().type(Headset.VARIABLE + " pactl list sink-inputs"), "(?i)freerdp");
            String record = "timeout 3 pw-record --raw - | tr -d '\\0' | wc -c";
            await("a recording that is not silent")
                    .atMost(InstalledSite.LIMIT)
                    .until(() -> Integer.parseInt(gnome.inSession(user, record).strip()) > Headset.AUDIBLE_BYTES);
        }
    }

    @Test
    void aTabHasItsLayoutClipboardFilesPrinterSoundMicrophoneSecondMonitorAndLock() throws IOException {
        gnome.publish("--microphone true --multiple-monitors true");
        // The gateway accepts only the certificate that the agent has read.
        gnome.changeCertificate("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=g1 -keyout rdp.key -out rdp.crt");
        site.afterStory(() -> gnome.changeCertificate("rm rdp.key rdp.crt"));
        LabUser user = gnome.newUser();

        gnome.startBrowser("gnome-tab.mjs", user, "").awaitSuccess();

        gnome.awaitNothingLeft(user);
    }
}
