package io.usher.node.web;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Collection;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Metrics that were all read at one moment. Not thread-safe. */
public final class Gauges {

    private final MetricSnapshots.Builder all = MetricSnapshots.builder();

    /** Adds a single value; exact up to 2^53. */
    public Gauges add(String name, String help, long value) {
        return add(name, help, Labels.EMPTY, value);
    }

    /** Adds 1 for true and 0 for false. */
    public Gauges add(String name, String help, boolean holds) {
        return add(name, help, holds ? 1 : 0);
    }

    public Gauges add(String name, String help, Labels labels, long value) {
        all.metricSnapshot(GaugeSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(point(labels, (double) value))
                .build());
        return this;
    }

    /** Adds one value for each of several things; nothing if there are none. */
    public <T> Gauges add(
            String name, String help, Collection<T> things, Function<T, Labels> labels, ToDoubleFunction<T> value) {
        if (things.isEmpty()) {
            return this;
        }
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
        things.forEach(thing -> gauge.dataPoint(point(labels.apply(thing), value.applyAsDouble(thing))));
        all.metricSnapshot(gauge.build());
        return this;
    }

    /** Adds a counter, which only grows. */
    public Gauges count(String name, String help, long value) {
        all.metricSnapshot(CounterSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(
                        CounterDataPointSnapshot.builder().value((double) value).build())
                .build());
        return this;
    }

    /** The same for each of several things; nothing where there are none. */
    public <T> Gauges count(
            String name, String help, Collection<T> things, Function<T, Labels> labels, ToDoubleFunction<T> value) {
        if (things.isEmpty()) {
            return this;
        }
        CounterSnapshot.Builder counter = CounterSnapshot.builder().name(name).help(help);
        things.forEach(thing -> counter.dataPoint(CounterDataPointSnapshot.builder()
                .labels(labels.apply(thing))
                .value(value.applyAsDouble(thing))
                .build()));
        all.metricSnapshot(counter.build());
        return this;
    }

    public MetricSnapshots snapshot() {
        return all.build();
    }

    private static GaugeDataPointSnapshot point(Labels labels, double value) {
        return GaugeDataPointSnapshot.builder().labels(labels).value(value).build();
    }
}
