package io.usher.it.bench;

import com.google.common.collect.Streams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** The figures of {@link ColdBench}, in seconds. */
final class ColdReport {

    static final String ETCD = "etcd";

    private final int writes;
    private final Consumer<String> progress;

    /** For each figure and system, the values in the order of the rounds. */
    private final Map<String, Map<String, List<Double>>> figures = new LinkedHashMap<>();

    ColdReport(int writes, Consumer<String> progress) {
        this.writes = writes;
        this.progress = progress;
    }

    void add(String system, ReplicatedServers.Startup startup) {
        add(system, "until serving", startup.elapsed());
        add(system, "until serving, CPU", startup.cpu());
    }

    void add(String system, String moment, Storm storm) {
        add(system, String.format(Locale.ROOT, "%s, first %,d", moment, Storm.FIRST), storm.first());
        add(system, String.format(Locale.ROOT, "%s, all %,d", moment, writes), storm.all());
        add(system, moment + ", CPU", storm.cpu());
    }

    private void add(String system, String figure, Duration time) {
        double seconds = time.toNanos() / 1e9;
        figures.computeIfAbsent(figure, first -> new LinkedHashMap<>())
                .computeIfAbsent(system, first -> new ArrayList<>())
                .add(seconds);
        progress.accept(String.format(Locale.ROOT, "%s %s: %.2f s", system, figure, seconds));
    }

    /** Returns a row for each figure and system. Each ratio is of two values from the same round. */
    String table() {
        StringBuilder table = new StringBuilder(row("figure", "system", "seconds", "times etcd's time"));
        figures.forEach((figure, systems) -> systems.forEach((system, values) -> {
            List<Double> etcd = systems.getOrDefault(ETCD, List.of());
            List<Double> ratios = Streams.zip(values.stream(), etcd.stream(), (own, other) -> own / other)
                    .toList();
            String ratio = ratios.isEmpty() || system.equals(ETCD)
                    ? ""
                    : Spread.of(ratios).text(1);
            table.append(row(figure, system, Spread.of(values).text(1), ratio));
        }));
        return table.toString();
    }

    private static String row(String figure, String system, String seconds, String ratio) {
        return String.format("%-32s%-8s%-22s%s", figure, system, seconds, ratio).stripTrailing() + "\n";
    }
}
