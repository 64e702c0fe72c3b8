package io.usher.node.http;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.usher.node.condition.ListedCondition;
import io.usher.node.web.Gauges;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/** The site's conditions as a metric. Thread-safe. */
public record ConditionMetrics(Supplier<List<ListedCondition>> conditions) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        // Several conditions may have the same labels.
        Set<Labels> present = new LinkedHashSet<>();
        for (ListedCondition listed : conditions.get()) {
            String severity = listed.type().severity().name().toLowerCase(Locale.ROOT);
            listed.subjects()
                    .forEach(subject -> present.add(
                            Labels.of("type", listed.type().id(), "severity", severity, "subject", subject)));
        }
        return new Gauges()
                .add(
                        "usher_condition",
                        "1 for each problem of the site that 'usher cluster status' shows; updated every 10 seconds.",
                        present,
                        labels -> labels,
                        labels -> 1)
                .snapshot();
    }
}
