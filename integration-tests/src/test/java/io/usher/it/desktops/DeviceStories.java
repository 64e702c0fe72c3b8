package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A resource's .rdp file makes FreeRDP use the monitors and the microphone of the user's device. */
@Stories
@Tag("desktops")
class DeviceStories {
    /** The client's sound server, whose microphone hears noise. Like the client, it runs with the host's files. */
    private static final String HEADSET = """
            export XDG_RUNTIME_DIR=/run/headset HOME=/run/headset
            pipewire &
            until test -S /run/headset/pipewire-0; do sleep 0.2; done
            wireplumber &
            pipewire-pulse &
            until pactl load-module module-null-sink sink_name=room; do sleep 0.2; done
            until pactl set-default-source room.monitor; do sleep 0.2; done
            touch /run/headset/ready
            pacat --raw --device=room </dev/urandom
            """;

    private static final int AUDIBLE_BYTES = 10_000;

    private final InstalledSite site;

    DeviceStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void anRdpClientUsesTwoMonitorsAndItsMicrophone() throws IOException {
        boolean hasSound = !InstalledMachines.DEBIAN.equals("bookworm");
        if (hasSound) {
            startHeadset();
        }
        site.afterStory(site.lab().splitClientScreen());
        site.usher("resource update terminal --multiple-monitors true --microphone true");
        site.afterStory(() -> site.usher("resource update terminal --multiple-monitors false --microphone false"));
        LabUser user = site.newUser();
        String file = site.host().file("/root/devices.rdp").toString();
        new TrustingBrowser(site, InstalledSite.VIRTUAL_IP)
                .run("downloadFile", InstalledSite.SHARED_PORTAL, user.name(), user.password(), file);

        site.afterStory(site.lab()
                .openWithClientOf(
                        site.host(), user, List.of("/root/devices.rdp"), "PULSE_SERVER=/run/headset/pulse/native"));

        // A new session has a single wide monitor for a moment.
        await().atMost(InstalledSite.LIMIT)
                .untilAsserted(() -> assertThat(site.inSession(user, "xrandr --listmonitors"))
                        .startsWith("Monitors: 2"));
        if (hasSound) {
            String record = "timeout 3 parec --raw | tr -d '\\0' | wc -c";
            await("a recording that is not silent")
                    .atMost(InstalledSite.LIMIT)
                    .until(() -> Integer.parseInt(site.inSession(user, record).strip()) > AUDIBLE_BYTES);
        }
    }

    private void startHeadset() throws IOException {
        Files.writeString(site.host().file("/usr/local/bin/headset"), HEADSET);
        site.host()
                .type("systemd-run --unit headset --uid nobody -p RuntimeDirectory=headset sh /usr/local/bin/headset");
        site.afterStory(() -> site.host().type("systemctl stop headset"));
        await("the headset")
                .atMost(InstalledSite.LIMIT)
                .until(() -> Files.exists(site.host().file("/run/headset/ready")));
    }
}
