package io.usher.it.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The measurements of scale at a tiny size, all on one site. Each checks its own invariants. */
class ScaleIT {

    private static final Duration PERIOD = Duration.ofMillis(100);

    @Test
    void everyMeasurementFillsItsTable(@TempDir Path folder) throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>();

        try (ScaleSite site = ScaleSite.start(TestCluster.aCluster(), folder)) {
            // First, since it restarts a broker that must serve no hosts.
            ManySessions.measure(new ScaleRun(site, 200, PERIOD, 1, lines::add));
            LogonStorm.measure(new ScaleRun(site, 100, PERIOD, 1, lines::add));
            ManyWatchers.measure(new ScaleRun(site, 60, PERIOD, 1, lines::add));
            ManyHosts.measure(new ScaleRun(site, 20, PERIOD, 1, lines::add));
        }

        assertThat(lines)
                .anyMatch(line -> line.matches(" +1 +100 .* 50 +50"), "a storm that fills each host")
                .anyMatch(line -> line.matches("full: live heap, MiB +[1-9].*"), "the heap of a full site")
                .anyMatch(line -> line.matches(" +1 +60 .*"), "60 watchers")
                .anyMatch(line -> line.matches(" +20 .*"), "20 hosts");
    }
}
