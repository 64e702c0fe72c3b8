package io.usher.it.budget;

import io.usher.it.budget.IntegrationTests.Story;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The budget table, and the time that a run of some of its rows takes by their recorded seconds. */
record Budget(List<Row> rows, List<Story> stories) {

    record Row(String group, int seconds, String name) {}

    /** The phases of a run follow each other. The numbers of processes are those on two cores. */
    private enum Phase {
        UNIT_TESTS(4),
        SIDE_BY_SIDE(3),
        DESKTOPS(2),
        FUZZING(2),
        ONE_AT_A_TIME(1);

        final int processes;

        Phase(int processes) {
            this.processes = processes;
        }
    }

    static Budget read(Path file) throws IOException {
        List<Row> rows = Files.readAllLines(file).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(Budget::parse)
                .toList();
        return new Budget(rows, IntegrationTests.all());
    }

    private static Row parse(String line) {
        if (!line.matches("\\S+ +~?[0-9]+ +\\S+")) {
            throw new IllegalArgumentException("expected a group, seconds and a name, found: " + line);
        }
        String[] fields = line.split(" +~?", -1);
        return new Row(fields[0], Integer.parseInt(fields[1]), fields[2]);
    }

    List<String> groupsNamed(String prefix) {
        return rows.stream()
                .map(Row::group)
                .filter(group -> group.startsWith(prefix))
                .distinct()
                .toList();
    }

    /** Returns a story that the row selects, if it is a row of integration tests. */
    Optional<Story> storyOf(Row row) {
        return stories.stream().filter(story -> story.isSelectedBy(row.name())).findFirst();
    }

    /** A phase is no shorter than its longest class, or than its longest fixture with all its stories. */
    int seconds(List<Row> run) {
        Map<Phase, Map<String, Integer>> phases = new EnumMap<>(Phase.class);
        for (Row row : run) {
            Optional<Story> story = storyOf(row);
            String process = story.map(found ->
                            found.fixture().map(fixture -> "fixture:" + fixture).orElse(found.className()))
                    .orElse(row.name());
            Map<String, Integer> phase = phases.computeIfAbsent(phaseOf(row, story), absent -> new HashMap<>());
            phase.put(process, phase.getOrDefault(process, startOf(process)) + row.seconds());
        }
        int total = 0;
        for (var phase : phases.entrySet()) {
            int sum = phase.getValue().values().stream().reduce(0, Integer::sum);
            int longest = Collections.max(phase.getValue().values());
            int average = sum / phase.getKey().processes;
            // Unit tests overlap with the build, whose row has the rest of that phase.
            total += phase.getKey() == Phase.UNIT_TESTS ? average : Math.max(average, longest);
        }
        return total;
    }

    private int startOf(String process) {
        return rows.stream()
                .filter(row -> row.group().equals("shared") && row.name().equals(process))
                .mapToInt(Row::seconds)
                .sum();
    }

    private static Phase phaseOf(Row row, Optional<Story> story) {
        if (story.isPresent()) {
            List<String> tags = story.get().tags();
            if (tags.contains("alone")) {
                return Phase.ONE_AT_A_TIME;
            }
            return tags.contains("desktops") ? Phase.DESKTOPS : Phase.SIDE_BY_SIDE;
        }
        if (row.name().startsWith("fuzz:")) {
            return Phase.FUZZING;
        }
        return row.name().startsWith("step:") || row.group().startsWith("release-")
                ? Phase.ONE_AT_A_TIME
                : Phase.UNIT_TESTS;
    }
}
