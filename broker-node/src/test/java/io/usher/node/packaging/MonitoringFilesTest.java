package io.usher.node.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.usher.node.api.server.CallMetrics;
import io.usher.node.backup.BackupState;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.ListedCondition;
import io.usher.node.condition.Problem;
import io.usher.node.http.BackupMetrics;
import io.usher.node.http.BrokerMetricsTest;
import io.usher.node.http.ConditionMetrics;
import io.usher.node.replication.client.CommandMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The dashboard and the alerts that come with the package ask for what brokers tell. */
class MonitoringFilesTest {

    private static final Path FOLDER = Path.of("src/main/package/monitoring");
    private static final String DASHBOARD = "usher-dashboard.json";
    private static final String ALERTS = "usher-alerts.yml";

    private static final Pattern METRIC = Pattern.compile("usher_[a-z0-9_]+");
    private static final Pattern COMMAND = Pattern.compile("'usher ([a-z-]+) ([a-z-]+)");

    @ParameterizedTest
    @ValueSource(strings = {DASHBOARD, ALERTS})
    void nameOnlyMetricsThatBrokersTell(String file) throws IOException {
        assertThat(found(METRIC, file)).isNotEmpty().isSubsetOf(documented());
    }

    @ParameterizedTest
    @ValueSource(strings = {DASHBOARD, ALERTS})
    void nameOnlyCommandsThatThereAre(String file) throws IOException {
        assertThat(found(COMMAND, file))
                .isNotEmpty()
                .allSatisfy(command -> assertThat(Path.of(
                                "src/test/resources/cli",
                                COMMAND.matcher(command).replaceFirst("$1-$2.txt")))
                        .as("transcript of %s'", command)
                        .exists());
    }

    @Test
    void panelsDifferAndAskTheChosenDataSource() throws IOException {
        JsonNode dashboard = new ObjectMapper().readTree(text(DASHBOARD));

        assertThat(dashboard.path("panels"))
                .isNotEmpty()
                .allSatisfy(panel ->
                        assertThat(panel.at("/datasource/uid").asText()).isEqualTo("${datasource}"));
        assertThat(dashboard.path("panels"))
                .extracting(panel -> panel.path("id").asInt())
                .doesNotHaveDuplicates();
        assertThat(dashboard.at("/templating/list").findValuesAsText("name"))
                .containsExactly("datasource", "site", "broker");
    }

    /** The stories in {@code src/test/monitoring} say when each alert fires, and with which words. */
    @Test
    void alertsFireWhenTheyShould() throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool"))),
                "alerts are tried out by promtool, which comes with Prometheus");
        Path output = Files.createTempFile("promtool", ".txt");
        try {
            Process promtool = new ProcessBuilder(
                            "promtool", "test", "rules", "src/test/monitoring/usher-alerts-test.yml")
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            assertThat(promtool.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(promtool.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            Files.delete(output);
        }
    }

    private static Set<String> found(Pattern pattern, String file) throws IOException {
        return pattern.matcher(text(file))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String text(String file) throws IOException {
        return Files.readString(FOLDER.resolve(file));
    }

    /** The names of all metrics. */
    private static Set<String> documented() throws IOException {
        Stream<String> figures = BrokerMetricsTest.tellOfPrimary()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("[{ ]", 2)[0]);
        // These have no lines before something happens.
        Stream<String> counted = Stream.concat(
                        new CallMetrics().collect().stream(), Stream.of(new CommandMetrics().collect()))
                .flatMap(MonitoringFilesTest::names);
        // GatewayMetricsTest and AgentlessStories see a gateway tell them.
        Stream<String> gateways = Stream.of(
                "usher_gateway_connections",
                "usher_gateway_windows_exporter_up",
                "usher_gateway_clients_admitted_total",
                "usher_gateway_clients_refused_total");
        Stream<String> backups = new BackupMetrics(() -> BackupState.NONE)
                .collect().stream().map(metric -> metric.getMetadata().getPrometheusName());
        ListedCondition any =
                new ListedCondition(ConditionType.CLOCK.of(new Problem("", "")), List.of("site"), "", Instant.EPOCH);
        Stream<String> conditions = new ConditionMetrics(() -> List.of(any))
                .collect().stream().map(metric -> metric.getMetadata().getPrometheusName());
        return Stream.of(figures, counted, gateways, backups, conditions)
                .flatMap(names -> names)
                .collect(Collectors.toSet());
    }

    private static Stream<String> names(MetricSnapshot metric) {
        String name = metric.getMetadata().getPrometheusName();
        return metric instanceof CounterSnapshot
                ? Stream.of(name + "_total")
                : Stream.of(name + "_bucket", name + "_count", name + "_sum");
    }
}
