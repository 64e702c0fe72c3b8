package io.usher.node.api.consequence;

import io.usher.proto.v1.Consequence;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Collects consequences: one for each effect, with all that it affects. */
final class Findings {

    /** More than there are effects. */
    private static final int MAX_CONSEQUENCES = 40;

    private static final int MAX_SUBJECTS = 10;
    private static final int MAX_LABELS = 5;

    private final Map<Effect, Map<String, String>> labelsBySubject = new LinkedHashMap<>();

    /** @param label names the subject in the description; empty if the effect's text says it all */
    void add(Effect effect, String subject, String label) {
        labelsBySubject.computeIfAbsent(effect, first -> new LinkedHashMap<>()).put(subject, label);
    }

    List<Consequence> list() {
        return labelsBySubject.entrySet().stream()
                .sorted(Comparator.comparing(found -> !found.getKey().needsConfirmation()))
                .limit(MAX_CONSEQUENCES)
                .map(found -> consequence(found.getKey(), found.getValue()))
                .toList();
    }

    private static Consequence consequence(Effect effect, Map<String, String> subjects) {
        String labels = firstOf(subjects.values());
        return Consequence.newBuilder()
                .setKind(effect.kind())
                .setNeedsConfirmation(effect.needsConfirmation())
                .setDescription(effect.text() + (labels.isEmpty() ? "" : ": " + labels))
                .addAllSubjects(subjects.keySet().stream().limit(MAX_SUBJECTS).toList())
                .setSubjectCount(subjects.size())
                .build();
    }

    static String firstOf(Collection<String> labels) {
        return labels.stream().limit(MAX_LABELS).collect(Collectors.joining(", "))
                + (labels.size() > MAX_LABELS ? " and " + (labels.size() - MAX_LABELS) + " more" : "");
    }
}
