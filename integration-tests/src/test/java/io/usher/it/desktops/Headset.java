package io.usher.it.desktops;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;

/** The sound server of an RDP client, whose microphone hears noise. Like the client, it runs with the host's files. */
final class Headset {
    /** For the client's environment. */
    static final String VARIABLE = "PULSE_SERVER=/run/headset/pulse/native";

    static final boolean IS_AVAILABLE = !InstalledMachines.DEBIAN.equals("bookworm");

    /** Of a recording of three seconds, without its zeros. */
    static final int AUDIBLE_BYTES = 10_000;

    private static final String SCRIPT = """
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

    private Headset() {}

    /** It ends with the story. */
    static void start(InstalledSite site) throws IOException {
        Files.writeString(site.host().file("/usr/local/bin/headset"), SCRIPT);
        site.host()
                .type("systemd-run --unit headset --uid nobody -p RuntimeDirectory=headset sh /usr/local/bin/headset");
        site.afterStory(() -> site.host().type("systemctl stop headset"));
        await("the headset")
                .atMost(InstalledSite.LIMIT)
                .until(() -> Files.exists(site.host().file("/run/headset/ready")));
    }
}
