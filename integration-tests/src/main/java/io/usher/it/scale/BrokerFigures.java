package io.usher.it.scale;

import io.usher.it.bench.Footprint;
import io.usher.it.cluster.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads figures of one broker from outside: from its files, its output and its JVM. */
public final class BrokerFigures {

    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-\\d+)?");
    private static final Pattern COPIED = Pattern.compile("snapshot at .*: copied in (\\d+) ms");
    private static final Pattern HEAP = Pattern.compile("(?m)^Total +\\d+ +(\\d+)$");

    private BrokerFigures() {}

    /** The bytes in each file of a log, by its first index. */
    public record LogSize(Map<String, Integer> segments) {

        /** Returns the bytes that were written since; files that were purged meanwhile do not count. */
        public long since(LogSize before) {
            return segments.entrySet().stream()
                    .mapToLong(file -> file.getValue() - before.segments.getOrDefault(file.getKey(), 0))
                    .sum();
        }
    }

    /** Measures the log on a broker's disk. */
    public static LogSize logSize(ServerProcess broker) throws IOException {
        Map<String, Integer> segments = new HashMap<>();
        try (Stream<Path> files = Files.walk(broker.storage().resolve("raft"))) {
            for (Path file : files.toList()) {
                Matcher name = SEGMENT.matcher(file.getFileName().toString());
                if (name.matches()) {
                    segments.put(name.group(1), written(Files.readAllBytes(file)));
                }
            }
        }
        return new LogSize(segments);
    }

    /** The open file of the log is filled with zeros in advance. */
    private static int written(byte[] file) {
        int end = file.length;
        while (end > 0 && file[end - 1] == 0) {
            end--;
        }
        return end;
    }

    /** Returns the milliseconds for which the broker's snapshots have held its state. */
    static LongSummaryStatistics snapshotCopies(ServerProcess broker) throws IOException {
        return COPIED.matcher(Files.readString(broker.log()))
                .results()
                .mapToLong(line -> Long.parseLong(line.group(1)))
                .summaryStatistics();
    }

    static long residentMebibytes(ServerProcess broker) {
        return Footprint.of(List.of(ScaleSite.pid(broker))).resident();
    }

    /** Returns the size of all live objects. Stops the broker for a full collection. */
    static long heapMebibytes(ServerProcess broker) throws IOException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        Process process = new ProcessBuilder(
                        jcmd.toString(), Long.toString(ScaleSite.pid(broker)), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        String classes = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Files.writeString(broker.folder().resolve("heap-" + System.currentTimeMillis() + ".txt"), classes);
        Matcher total = HEAP.matcher(classes);
        if (!total.find()) {
            throw new IOException("expected a histogram of the heap of " + broker + ", found " + classes);
        }
        return Long.parseLong(total.group(1)) >> 20;
    }
}
