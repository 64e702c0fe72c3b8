package io.usher.node.gateway.agentless;

import com.google.common.base.Strings;
import com.google.common.primitives.Doubles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One line of Prometheus's text format. Its Java client library can only write that format. */
record MetricSample(Map<String, String> labels, double value) {

    private static final int MAX_LINE = 2_048;
    private static final int MAX_SAMPLES = 30_000;
    private static final Pattern LABEL = Pattern.compile("(\\w++)=\"((?:[^\"\\\\]++|\\\\[\"\\\\n])*+)\",?");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");
    private static final Pattern AFTER_NAME = Pattern.compile("(?:\\{(.*)})? (\\S++)(?: -?\\d++)?", Pattern.DOTALL);

    /**
     * Returns the samples of one metric, whose values are never negative.
     *
     * @throws IOException if one is malformed
     */
    static List<MetricSample> find(String text, String name) throws IOException {
        List<String> lines = text.lines()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(name.length()))
                .filter(rest -> rest.startsWith("{") || rest.startsWith(" "))
                .limit(MAX_SAMPLES + 1L)
                .toList();
        if (lines.size() > MAX_SAMPLES) {
            throw new IOException("more than " + MAX_SAMPLES + " samples of " + name);
        }
        List<MetricSample> samples = new ArrayList<>();
        for (String line : lines) {
            samples.add(parse(line).orElseThrow(() -> new IOException("a sample of " + name + " is malformed")));
        }
        return samples;
    }

    private static Optional<MetricSample> parse(String afterName) {
        Matcher line = AFTER_NAME.matcher(afterName);
        if (afterName.length() > MAX_LINE || !line.matches()) {
            return Optional.empty();
        }
        String pairs = Strings.nullToEmpty(line.group(1));
        Map<String, String> labels = new HashMap<>();
        Matcher label = LABEL.matcher(pairs);
        for (int start = 0; start < pairs.length(); start = label.end()) {
            if (!label.region(start, pairs.length()).lookingAt()) {
                return Optional.empty();
            }
            labels.put(
                    label.group(1),
                    ESCAPE.matcher(label.group(2))
                            .replaceAll(escape -> escape.group(1).equals("n") ? "\n" : "$1"));
        }
        return Optional.ofNullable(Doubles.tryParse(line.group(2)))
                .filter(value -> value >= 0 && value < 0x1p62)
                .map(value -> new MetricSample(labels, value));
    }

    /** In this format, a missing label is the same as an empty one. */
    String label(String name) {
        return labels.getOrDefault(name, "");
    }
}
