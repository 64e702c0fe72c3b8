package io.usher.node.telemetry;

import io.prometheus.metrics.core.metrics.Histogram;

/** Histograms of how long the broker takes, all with the same buckets. Stateless. */
public final class Latency {

    /** Ranges from an in-memory answer to the longest usual deadline. Each bucket adds one time series per outcome. */
    private static final double[] BUCKETS = {0.0005, 0.001, 0.002, 0.005, 0.01, 0.025, 0.1, 0.5, 2, 10};

    private static final double NANOS = 1e9;

    private Latency() {}

    /** A histogram of seconds. */
    public static Histogram histogram(String name, String help, String... labels) {
        return Histogram.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .classicOnly()
                .classicUpperBounds(BUCKETS)
                .withoutExemplars()
                .build();
    }

    /** Seconds since a reading of {@link System#nanoTime()}. */
    public static double since(long begin) {
        return (System.nanoTime() - begin) / NANOS;
    }
}
