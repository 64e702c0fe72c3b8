package io.usher.node.api.condition;

import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.ListedCondition;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Merges and orders conditions, and remembers since when each has lasted. Thread-safe. */
public final class ConditionList {
    private Map<Key, Instant> firstSeen = Map.of();

    /** The text is no part of it, since it may hold a figure that changes. */
    private record Key(ConditionType type, String subject) {
        static Key of(Condition condition) {
            return new Key(condition.type(), condition.subject());
        }
    }

    /** Leaves out what the state implies about a machine that has itself reported on the same matter. */
    public static List<Condition> unlessReported(List<Condition> derived, List<Condition> reported) {
        Set<Key> known = reported.stream().map(Key::of).collect(Collectors.toSet());
        return derived.stream().filter(one -> !known.contains(Key.of(one))).toList();
    }

    /** Returns the line for each text, once, after the names of the machines that report it. */
    public static List<String> messages(List<Condition> reported) {
        return grouped(reported).stream()
                .map(same -> reporters(same) + same.getFirst().text())
                .toList();
    }

    /**
     * Returns the present list, the most urgent first.
     *
     * @param derived conditions whose texts name what they are about
     * @param reported conditions in the words of their subjects
     */
    public synchronized List<ListedCondition> update(List<Condition> derived, List<Condition> reported, Instant now) {
        Map<Key, Instant> seen = new HashMap<>();
        Stream.concat(derived.stream(), reported.stream())
                .map(Key::of)
                .forEach(key -> seen.put(key, firstSeen.getOrDefault(key, now)));
        firstSeen = seen;
        return Stream.concat(
                        derived.stream().map(one -> listed(List.of(one), "")),
                        grouped(reported).stream().map(same -> listed(same, reporters(same))))
                .sorted(Comparator.comparing(ListedCondition::type))
                .toList();
    }

    private ListedCondition listed(List<Condition> same, String reporters) {
        Instant since = same.stream()
                .map(Key::of)
                .map(firstSeen::get)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        return new ListedCondition(
                same.get(0), same.stream().map(Condition::subject).toList(), reporters, since);
    }

    private static Collection<List<Condition>> grouped(List<Condition> reported) {
        return reported.stream()
                .collect(Collectors.groupingBy(Condition::text, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static String reporters(List<Condition> same) {
        return same.stream()
                .map(one -> one.subject().substring(one.subject().indexOf('/') + 1))
                .collect(Collectors.joining(", ", "", ": "));
    }
}
