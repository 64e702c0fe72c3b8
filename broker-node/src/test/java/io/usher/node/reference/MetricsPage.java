package io.usher.node.reference;

import static io.usher.node.reference.Markdown.code;
import static io.usher.node.reference.Markdown.codes;
import static io.usher.node.reference.Markdown.text;

import io.prometheus.metrics.core.metrics.MetricWithFixedMetadata;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Label;
import io.prometheus.metrics.model.snapshots.MetricFamilyDescriptor;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.usher.client.SiteClient;
import io.usher.node.api.server.CallMetrics;
import io.usher.node.backup.BackupState;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.ListedCondition;
import io.usher.node.condition.Problem;
import io.usher.node.gateway.GatewayMetrics;
import io.usher.node.gateway.LogonReports;
import io.usher.node.gateway.acme.CertificateMetrics;
import io.usher.node.http.BackupMetrics;
import io.usher.node.http.BrokerMetricsTest;
import io.usher.node.http.ConditionMetrics;
import io.usher.node.http.ConnectionMetrics;
import io.usher.node.rdp.ListenerCounters;
import io.usher.node.replication.client.CommandMetrics;
import io.usher.node.tls.PortalFiles;
import io.usher.node.wire.UnauthenticatedConnections.Figures;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Generates {@code metrics.md} from the collectors that brokers and gateways register. A scrape would not do: it omits
 * a labelled metric until that has a value. So this reads the collectors' fields by reflection.
 */
final class MetricsPage {
    private static final String INTRODUCTION = """
            Every metric that brokers and gateways serve at `/metrics` of `monitoring.listen`, in the Prometheus format.
            [Monitoring](../monitoring.md) describes the setup, the alerts and the dashboard.

            A metric with labels appears once it has a value. A histogram has the series `_bucket`, `_count` and `_sum`.
            """;

    private static final String LABELS = """
            | Label | Values |
            | --- | --- |
            | `outcome` of calls and streams | The gRPC status in lower case, such as `ok` or `not_found`. |
            | `outcome` of commands | `done`, `refused` by a rule, or why there was no result, such as `no_primary`. |
            | `outcome` of logons | `succeeded`, `unreachable`, `no_response`, `no_desktop` or `denied`. |
            | `cause` | The first [problem of a host](../host-health.md), such as `disk` or `unreachable`. |
            | `peer` | The id of another broker. |
            | `listen`, `resource` | A port of the gateway, and the resource that it publishes. |
            | `reason` | Why an [RDP connection](errors.md#rdp-connections) was refused. |
            | `reason` of tunnels | Why a [tunnel](../gateway.md#if-a-tunnel-fails) failed. |
            | `transport` | `websocket` or `two_connections`. |
            | `direction` | `to_host` or `to_client`. |
            | `verdict` | `accepted` or `wrong`. |
            | `type`, `severity` | The kind of a [condition](#conditions). |
            | `subject` | `site`, or a resource name such as `gateways/g1`. |
            """;

    private static final List<String> HEADER = List.of("Metric", "Type", "Labels", "Description");

    String generate() throws ReflectiveOperationException {
        return new Markdown("Metrics reference")
                .block(INTRODUCTION)
                .heading(2, "Broker")
                .table(HEADER, sorted(broker()))
                .heading(2, "Gateway")
                .table(HEADER, sorted(gateway()))
                .heading(2, "Labels")
                .block(LABELS)
                .heading(2, "Conditions")
                .table(List.of("Type", "Severity", "Meaning"), conditions())
                .toString();
    }

    private static List<List<String>> conditions() {
        return Stream.of(ConditionType.values())
                .map(type -> List.of(
                        code(type.id()), type.severity().name().toLowerCase(Locale.ROOT), text(type.meaning() + ".")))
                .toList();
    }

    private static List<List<String>> broker() throws ReflectiveOperationException {
        List<List<String>> rows = new ArrayList<>(scraped(BrokerMetricsTest.metricsOfPrimary()));
        rows.addAll(scraped(new BackupMetrics(() -> BackupState.NONE).collect()));
        rows.addAll(scraped(new ConnectionMetrics(() -> new Figures(0, 0, 0)).collect()));
        ListedCondition any =
                new ListedCondition(ConditionType.CLOCK.of(new Problem("", "")), List.of("site"), "", Instant.EPOCH);
        rows.addAll(scraped(new ConditionMetrics(() -> List.of(any)).collect()));
        rows.addAll(declared(new CallMetrics()));
        rows.addAll(declared(new CommandMetrics()));
        rows.addAll(declared(create("io.usher.node.replication.raft.RaftMetrics", "b1")));
        return rows;
    }

    private static List<List<String>> gateway() throws ReflectiveOperationException {
        ListenerCounters counters = ReflectionSupport.newInstance(ListenerCounters.class);
        ReflectionSupport.invokeMethod(ListenerCounters.class.getDeclaredMethod("refused", String.class), counters, "");
        GatewayMetrics ports = new GatewayMetrics(List.of(new GatewayMetrics.Port("0.0.0.0:3389", "desk", counters)));
        List<List<String>> rows = new ArrayList<>(scraped(ports.collect()));
        rows.addAll(declared(create("io.usher.node.gateway.portal.PortalMetrics", new PrometheusRegistry())));
        rows.addAll(declared(create("io.usher.node.gateway.portal.tunnel.TunnelMetrics", new PrometheusRegistry())));
        rows.addAll(declared(create("io.usher.node.gateway.agentless.ExporterMetrics", List.of())));
        try (SiteClient neverCalled = SiteClient.to("127.0.0.1:1").build()) {
            rows.addAll(declared(new LogonReports(neverCalled, new PrometheusRegistry())));
        }
        rows.addAll(declared(new CertificateMetrics(new PortalFiles(Path.of("missing")))));
        return rows;
    }

    private static Object create(String packagePrivateClass, Object argument) throws ReflectiveOperationException {
        Constructor<?> only = Class.forName(packagePrivateClass).getDeclaredConstructors()[0];
        only.setAccessible(true);
        return only.newInstance(argument);
    }

    private static List<List<String>> scraped(MetricSnapshots metrics) {
        return metrics.stream()
                .map(metric -> row(
                        metric,
                        metric.getDataPoints().get(0).getLabels().stream()
                                .map(Label::getName)
                                .toList()))
                .toList();
    }

    private static List<List<String>> declared(Object owner) throws IllegalAccessException {
        List<List<String>> rows = new ArrayList<>();
        for (Field field : owner.getClass().getDeclaredFields()) {
            field.setAccessible(true);
            if (field.get(owner) instanceof MetricWithFixedMetadata metric) {
                MetricFamilyDescriptor family = Objects.requireNonNull(metric.getMetricFamilyDescriptor());
                rows.add(row(metric.collect(), family.getLabelNames()));
            }
        }
        return rows;
    }

    private static List<String> row(MetricSnapshot metric, Collection<String> labels) {
        return List.of(
                code(metric.getMetadata().getPrometheusName() + (metric instanceof CounterSnapshot ? "_total" : "")),
                type(metric),
                codes(labels.stream().sorted().toList()),
                text(String.valueOf(metric.getMetadata().getHelp())));
    }

    private static String type(MetricSnapshot metric) {
        if (metric instanceof CounterSnapshot) {
            return "counter";
        }
        if (metric instanceof GaugeSnapshot) {
            return "gauge";
        }
        if (metric instanceof HistogramSnapshot) {
            return "histogram";
        }
        throw new IllegalArgumentException("unknown type of metric: " + metric.getClass());
    }

    private static List<List<String>> sorted(List<List<String>> rows) {
        return rows.stream()
                .sorted(Comparator.comparing(row -> row.get(0).replace("`", "")))
                .toList();
    }
}
