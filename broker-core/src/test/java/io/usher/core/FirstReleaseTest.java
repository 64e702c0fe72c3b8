package io.usher.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Command;
import io.usher.core.model.AddedLater;
import io.usher.core.model.StoredNames;
import io.usher.core.model.broker.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * What the first release has in its state and in its commands stands in {@code first-release.txt}. Its log replays to
 * the same digests and fingerprints only while nothing else counts in them.
 */
class FirstReleaseTest {

    private static final Path FILE =
            Path.of(System.getProperty("basedir", "."), "src/test/resources/first-release.txt");

    @Test
    void whatWasAddedToARecordIsMarkedSoThatItCountsOnlyWhereItSaysSomething() throws IOException {
        SortedMap<String, String> now = new TreeMap<>();
        StoredTypes.all().forEach(type -> now.put(name(type), components(type)));
        SortedMap<String, String> then = firstRelease();

        assertThat(now).containsAllEntriesOf(then);
    }

    /** Brokers of the last release serve at the floor, and must not find such a part in their log. */
    @Test
    void everyCommandWithAPartAboveTheFloorSaysWhatItNeeds() {
        List<String> withoutNeed = Arrays.stream(Command.class.getPermittedSubclasses())
                // Refused by a site that exists, and read by nobody else before.
                .filter(type -> !type.getSimpleName().equals("FoundSite"))
                .filter(FirstReleaseTest::holdsWhatIsNew)
                .filter(type -> Arrays.stream(type.getDeclaredMethods())
                        .noneMatch(method -> method.getName().equals("needs")))
                .map(FirstReleaseTest::name)
                .toList();

        assertThat(withoutNeed).isEmpty();
    }

    private static boolean holdsWhatIsNew(Class<?> type) {
        return StoredTypes.reachableFrom(type)
                .flatMap(StoredTypes::components)
                .map(component -> component.getAnnotation(AddedLater.class))
                .anyMatch(added -> added != null && added.level() > FeatureLevel.FLOOR.value());
    }

    private static SortedMap<String, String> firstRelease() throws IOException {
        try (Stream<String> lines = Files.lines(FILE)) {
            return lines.filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(":", 2))
                    .collect(Collectors.toMap(
                            parts -> parts[0], parts -> parts[1].strip(), (one, other) -> one, TreeMap::new));
        }
    }

    private static String name(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return (outer == null ? "" : name(outer) + "$") + StoredNames.of(type);
    }

    private static String components(Class<?> type) {
        return StoredTypes.components(type)
                .filter(component -> !component.isAnnotationPresent(AddedLater.class))
                .map(StoredNames::of)
                .collect(Collectors.joining(" "));
    }
}
