package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Measures a tab on the installed site's two hosts in turn. It runs only on request. */
@Stories
@Tag("desktops")
@Tag("benchmark")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class GnomeBenchmark {
    private static final int ROUNDS = 3;
    private static final Path MOTION =
            InstalledMachines.SOURCE_TREE.resolve("integration-tests/src/test/python/motion.py");

    @Test
    void gnomeBesideXfce(InstalledSite site) throws IOException {
        GnomeHost gnome = site.gnome();
        gnome.publish("");
        StringBuilder table = new StringBuilder();
        for (int round = 0; round < ROUNDS; round++) {
            table.append(measure(site, site.host(), site.newUser(), "Desktop"));
            table.append(measure(site, gnome.server(), gnome.newUser(), "GNOME"));
        }

        assertThat(Files.writeString(Path.of("target", "gnome-speed.txt"), table))
                .content()
                .contains("frames a second");
    }

    private static String measure(InstalledSite site, LabServer host, LabUser user, String title) throws IOException {
        Files.copy(MOTION, host.file("/opt/motion.py"), StandardCopyOption.REPLACE_EXISTING);
        return site.startBrowser(host, "gnome-speed.mjs", site.portal(0), user.name(), user.password(), title)
                .awaitSuccess();
    }
}
