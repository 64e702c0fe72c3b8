package io.usher.it.scale;

import static io.usher.it.cluster.TestCluster.aCluster;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.browser.BrowserScript;
import io.usher.it.cluster.ClusterBuilder;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.traffic.Farm;
import io.usher.testing.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** For {@code scripts/bench --console}. It runs only on request, and fails if a page lacks its rows. */
@Stories
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@Tag("benchmark")
class ConsoleBenchmark {

    @Test
    void pagesOfALargeSite(Workspace test) throws Exception {
        int size = Integer.parseInt(System.getProperty("usher.rows", "10000"));
        assertThat(size).as("usher.rows, which must fill more than one page").isGreaterThan(100);
        BrowserScript.assumeTools();
        String listen = "127.0.0.1:" + FreePorts.next(1);
        ClusterBuilder broker = aCluster().withBrokers(1).asInProduction().with("http.listen", listen);
        ScaleSite site = test.keep(ScaleSite.start(broker, test.folder()));
        // The hosts report once and then stay silent, so that they take no CPU time from the browser.
        Farm.setLeases(site.client(), Duration.ofHours(1), Duration.ofHours(2));
        site.hosts().growTo(size, site.cluster().endpoints());
        site.hosts().all(host -> host.addUnassigned(1));
        site.hosts().all(LightHost::ping);
        site.requireSessions(size);

        String table = BrowserScript.run(test.folder(), "console-speed.mjs", "http://" + listen + "/", "" + size);

        Files.writeString(Path.of("target", "console-speed.txt"), table);
    }
}
