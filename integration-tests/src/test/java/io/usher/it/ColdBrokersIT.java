package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.usher.it.bench.Prober;
import io.usher.it.bench.UsherSite;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Brokers with the shipped options that have just started. */
@Tag("alone")
@Timeout(value = 360, unit = TimeUnit.SECONDS)
@Stories
class ColdBrokersIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Workspace workspace;

    ColdBrokersIT(Workspace workspace) {
        this.workspace = workspace;
    }

    @Test
    void keepsThePrimaryThroughAStormAndSaysThatCpuIsLacking() throws IOException {
        assumeTrue(CpuQuota.isPossible(), "CPU quotas need root and cgroups");
        UsherSite site = workspace.keep(UsherSite.start(TestCluster.aCluster(), workspace.folder(), List.of()));
        TestCluster cluster = site.cluster();
        ServerProcess primary = cluster.awaitPrimary();
        long term = cluster.statusOf(primary).getTerm();

        try (CpuQuota quota = new CpuQuota();
                Prober users = new Prober(site, LIMIT, Prober.First.IN_TURN)) {
            for (long pid : site.pids()) {
                quota.limit(pid, 20);
            }
            users.keepOpen(64, Integer.MAX_VALUE);
            await().atMost(LIMIT).until(() -> users.answers().size() >= 2_000);
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(
                                    cluster.run(primary, "cluster", "status").output())
                            .contains("lacks CPU"));
        }

        assertThat(cluster.statuses().values())
                .hasSize(3)
                .allSatisfy(status -> assertThat(status.getTerm()).isEqualTo(term));
    }

    @Test
    void theWarmUpLeavesNoTrace() throws Exception {
        int port = FreePorts.next(1);
        TestCluster cluster = workspace.start(
                TestCluster.aCluster().withBrokers(1).asInProduction().with("monitoring.listen", "127.0.0.1:" + port));
        ServerProcess broker = cluster.awaitPrimary();

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(broker.log()).content().contains("warm-up finished"));

        // The site's creation, the broker's registration and its leadership take a few entries.
        assertThat(cluster.statusOf(broker).getCommitIndex()).isLessThan(10);
        assertThat(URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream())
                .asString(StandardCharsets.UTF_8)
                .contains("GetBrokerStatus")
                .doesNotContainPattern("AssignSession.*} [1-9]");
    }
}
