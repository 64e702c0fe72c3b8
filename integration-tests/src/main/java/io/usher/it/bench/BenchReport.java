package io.usher.it.bench;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.usher.it.bench.BenchSample.Subject;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the figures, as a table for people and as JSON for programs. */
record BenchReport(Machine machine, List<BenchSample> samples, List<Pause> pauses) {

    /**
     * The environment of the figures.
     *
     * @param processors processors of the machine
     * @param peers the other systems, with their versions
     * @param compiling percentage of the JVMs' processor time that their compilers took at the end of the warm-up
     */
    record Machine(String system, String java, int processors, List<String> peers, double compiling) {

        Machine {
            peers = List.copyOf(peers);
        }

        static Machine thisOne(List<String> peers, double compiling) {
            return new Machine(
                    System.getProperty("os.name") + " " + System.getProperty("os.version"),
                    System.getProperty("java.vm.name") + " " + Runtime.version(),
                    Runtime.getRuntime().availableProcessors(),
                    peers,
                    compiling);
        }
    }

    /** Whether every call of every measurement succeeded. */
    boolean isWithoutFailures() {
        return samples.stream().allMatch(sample -> sample.measured().failed() == 0)
                && pauses.stream().allMatch(pause -> pause.lost() == 0);
    }

    String table() {
        StringBuilder text = new StringBuilder("""
                Three brokers with their own logs on disk, one client process, all on loopback of one machine with %d
                processors. %s, %s%s.
                Medians over the rounds, with the range in brackets; each ratio is taken within one round. The
                echo is the gRPC health check of the primary; assignments, reads and echo go to the primary, puts (100
                bytes) to the leader of etcd. PostgreSQL seats a user in one statement over 8 connections, or
                batched up to 64 over 2. Compilers took %d %% of the JVMs' time at the end of the warm-up.

                """.formatted(
                        machine.processors(),
                        machine.system(),
                        machine.java(),
                        machine.peers().stream().map(peer -> ", " + peer).collect(Collectors.joining()),
                        Math.round(machine.compiling())));
        line(text, "what", "in flight", "per second", "p50 ms", "p99 ms", "p99.9 ms", "CPU us");
        for (Subject subject : Subject.values()) {
            samples.stream()
                    .filter(sample -> sample.subject() == subject)
                    .map(BenchSample::inFlight)
                    .distinct()
                    .forEach(inFlight -> row(text, subject, inFlight));
        }
        ratios(text);
        pauses(text);
        return text.toString();
    }

    private void row(StringBuilder text, Subject subject, int inFlight) {
        line(
                text,
                subject.title(),
                inFlight == 0 ? "-" : Integer.toString(inFlight),
                spread(subject, inFlight, sample -> sample.measured().rate()).text(0),
                spread(subject, inFlight, sample -> sample.measured().millis(50))
                        .text(2),
                spread(subject, inFlight, sample -> sample.measured().millis(99))
                        .text(2),
                spread(subject, inFlight, sample -> sample.measured().millis(99.9))
                        .text(2),
                spread(subject, inFlight, BenchSample::processorMicrosPerCall).text(0));
    }

    private static void line(StringBuilder text, String... cells) {
        int[] widths = {25, 11, 28, 24, 26, 28, 16};
        IntStream.range(0, cells.length)
                .forEach(i -> text.append(String.format(Locale.ROOT, "%-" + widths[i] + "s", cells[i])));
        int end = text.length();
        while (text.charAt(end - 1) == ' ') {
            end--;
        }
        text.setLength(end);
        text.append('\n');
    }

    private void ratios(StringBuilder text) {
        String row = "%-50s%-22s%s";
        text.append('\n')
                .append(row.formatted(
                        "ratio, at 256 in flight unless it says otherwise", "measured", "by processor time"))
                .append('\n');
        for (Ratio ratio : Ratio.ALL) {
            if (ratio.isMeasured(samples)) {
                String measured = ratio.spread(samples).text(2);
                String byTime = ratio.byProcessorTime()
                        .map(other -> other.spread(samples).text(2))
                        .orElse("-");
                text.append(row.formatted(ratio.description(), measured, byTime))
                        .append('\n');
            }
        }
    }

    private void pauses(StringBuilder text) {
        if (pauses.isEmpty()) {
            return;
        }
        List<Double> millis = pauses.stream()
                .map(pause -> pause.length().toNanos() / 1e6)
                .sorted()
                .toList();
        long lost = pauses.stream().mapToLong(Pause::lost).sum();
        text.append(String.format(
                Locale.ROOT,
                "pause after SIGKILL of the primary, %d kills: p50 %.0f ms, p99 %.0f ms, worst %.0f ms"
                        + "; probes never answered: %d%n",
                millis.size(),
                Spread.of(millis).median(),
                millis.get((int) Math.ceil(millis.size() * 0.99) - 1),
                millis.get(millis.size() - 1),
                lost));
    }

    private Spread spread(Subject subject, int inFlight, ToDoubleFunction<BenchSample> figure) {
        return new Figure(subject, inFlight, figure).spread(samples);
    }

    String json() {
        ObjectMapper mapper = new ObjectMapper();
        ObjectNode report = mapper.createObjectNode();
        report.put("system", machine.system());
        report.put("java", machine.java());
        report.put("processors", machine.processors());
        report.put("compiling_percent", machine.compiling());
        ArrayNode peers = report.putArray("peers");
        machine.peers().forEach(peers::add);
        ArrayNode all = report.putArray("samples");
        for (BenchSample sample : samples) {
            all.addObject()
                    .put("subject", sample.subject().name().toLowerCase(Locale.ROOT))
                    .put("in_flight", sample.inFlight())
                    .put("round", sample.round())
                    .put("per_second", sample.measured().rate())
                    .put("answered", sample.measured().answered())
                    .put("failed", sample.measured().failed())
                    .put("p50_ms", sample.measured().millis(50))
                    .put("p99_ms", sample.measured().millis(99))
                    .put("p99_9_ms", sample.measured().millis(99.9))
                    .put("cpu_us_per_call", sample.processorMicrosPerCall());
        }
        ArrayNode kills = report.putArray("pauses_ms");
        pauses.forEach(pause -> kills.add(pause.length().toNanos() / 1e6));
        try {
            return mapper.writerWithDefaultPrettyPrinter().writeValueAsString(report);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write the report as JSON", e);
        }
    }
}
