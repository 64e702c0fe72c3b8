package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A resource's .rdp file makes FreeRDP use the monitors and the microphone of the user's device. */
@Stories
@Tag("desktops")
class DeviceStories {
    private final InstalledSite site;

    DeviceStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void anRdpClientUsesTwoMonitorsAndItsMicrophone() throws IOException {
        if (Headset.IS_AVAILABLE) {
            Headset.start(site);
        }
        site.afterStory(site.lab().splitClientScreen());
        site.usher("resource update terminal --multiple-monitors true --microphone true");
        site.afterStory(() -> site.usher("resource update terminal --multiple-monitors false --microphone false"));
        LabUser user = site.newUser();
        String file = site.host().file("/root/devices.rdp").toString();
        new TrustingBrowser(site, InstalledSite.VIRTUAL_IP)
                .run("downloadFile", InstalledSite.SHARED_PORTAL, user.name(), user.password(), file);

        site.afterStory(site.lab().openWithClientOf(site.host(), user, List.of("/root/devices.rdp"), Headset.VARIABLE));

        // A new session has a single wide monitor for a moment.
        await().atMost(InstalledSite.LIMIT)
                .untilAsserted(() -> assertThat(site.inSession(user, "xrandr --listmonitors"))
                        .startsWith("Monitors: 2"));
        if (Headset.IS_AVAILABLE) {
            String record = "timeout 3 parec --raw | tr -d '\\0' | wc -c";
            await("a recording that is not silent")
                    .atMost(InstalledSite.LIMIT)
                    .until(() -> Integer.parseInt(site.inSession(user, record).strip()) > Headset.AUDIBLE_BYTES);
        }
    }
}
