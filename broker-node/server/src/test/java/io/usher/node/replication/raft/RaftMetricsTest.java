package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.usher.core.model.broker.BrokerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftMetricsTest {

    private static final String SYNCS = "usher_raft_log_sync_duration_seconds";
    private static final String APPENDS = "usher_raft_append_duration_seconds";
    private static final String ELECTIONS = "usher_raft_election_duration_seconds";

    @Test
    void eachBrokerOfAProcessHasItsOwnTimingsUntilItStops(@TempDir Path folder) throws IOException {
        try (TestSite site = new TestSite(folder, 3, TestSite.RARE_SNAPSHOTS)) {
            BrokerId primary = site.awaitPrimary();
            site.prepare(primary, 1);
            List<String> others = site.ids().stream()
                    .filter(id -> !id.equals(primary))
                    .map(BrokerId::value)
                    .toList();

            await().atMost(TestSite.LIMIT).untilAsserted(() -> {
                assertThat(recorded(site.broker(primary), ELECTIONS)).hasSize(1);
                assertThat(recorded(site.broker(primary), APPENDS))
                        .extracting(series -> series.getLabels().get("peer"))
                        .containsExactlyInAnyOrderElementsOf(others);
                for (Replication broker : site.running()) {
                    assertThat(recorded(broker, SYNCS)).hasSize(1);
                }
            });

            String member =
                    site.broker(primary).division().orElseThrow().getMemberId().toString();
            assertThat(RaftMetrics.find(member)).isPresent();
            site.stop(primary);
            assertThat(RaftMetrics.find(member)).isEmpty();
        }
    }

    /** The series of a histogram that have measured some time. */
    private static List<HistogramDataPointSnapshot> recorded(Replication broker, String name) throws IOException {
        PrometheusRegistry registry = new PrometheusRegistry();
        broker.registerMetrics(registry);
        return registry.scrape(name::equals).stream()
                .flatMap(metric -> metric.getDataPoints().stream())
                .map(HistogramDataPointSnapshot.class::cast)
                .filter(series -> series.getSum() > 0)
                .toList();
    }
}
