package io.usher.it.budget;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.budget.Budget.Row;
import io.usher.it.budget.IntegrationTests.Story;
import io.usher.it.tidy.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Adds up recorded seconds, so a slow machine cannot make it fail. To make room, move or shorten a test. */
class BudgetTest {
    private static final Path ROOT = Path.of(System.getProperty("usher.source"));
    private static final String QUICK_BUILD = "step:quick-build";
    private static final String DEBIAN_12 = "step:debian-12:";

    private static final int QUICK_MINUTES = 5;
    private static final int CORE_MINUTES = 27;
    private static final int CI_MINUTES = 35;
    private static final int RELEASE_PART_MINUTES = 30;

    private static Budget budget = new Budget(List.of(), List.of());
    private static List<String> unitTests = List.of();

    @BeforeAll
    static void readTheTable() throws IOException {
        budget = Budget.read(ROOT.resolve("integration-tests/src/test/budget.txt"));
        unitTests = SourceTree.below(ROOT.toRealPath()).files().stream()
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name -> name.endsWith("Test.java"))
                .map(name -> name.replace(".java", ""))
                .toList();

        assertThat(budget.stories()).isNotEmpty();
    }

    @Test
    void everyIntegrationTestHasExactlyOneRow() {
        assertThat(budget.stories().stream()
                        .filter(story ->
                                rows(row -> story.isSelectedBy(row.name())).size() != 1)
                        .map(Story::name))
                .as("tests without a row in budget.txt, or with several")
                .isEmpty();
    }

    @Test
    void everyFixtureAndFuzzTargetHasARow() {
        Stream<String> fixtures = budget.stories().stream()
                .flatMap(story -> story.fixture().stream().map(name -> "fixture:" + name));
        Stream<String> targets =
                unitTests.stream().filter(name -> name.endsWith("FuzzTest")).map(name -> "fuzz:" + name);

        assertThat(rows(row -> row.name().matches("(fixture|fuzz):.*")))
                .extracting(Row::name)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(fixtures, targets).distinct().toList());
    }

    @Test
    void everyRowNamesATestThatExistsAndAGroupThatRuns() {
        assertThat(rows(row -> !row.name().contains(":") && budget.storyOf(row).isEmpty()))
                .as("rows of unit tests, which are in the core unless they wait for a release")
                .allMatch(row -> unitTests.contains(row.name()) && !row.group().startsWith("slice-"))
                .extracting(Row::name)
                .doesNotHaveDuplicates();
        assertThat(budget.rows())
                .allMatch(row -> row.group()
                        .matches(row.name().startsWith("fixture:") ? "shared" : "quick|core|slice-[0-9]+|release-.+"));
    }

    @Test
    void everyStoryOfTheInstalledSiteIsRepeatedOnDebian12() {
        Set<String> repeated = new HashSet<>();
        rows(row -> row.name().startsWith(DEBIAN_12))
                .forEach(row -> repeated.addAll(
                        List.of(row.name().substring(DEBIAN_12.length()).split(",", -1))));

        assertThat(rows(row -> budget.storyOf(row)
                        .flatMap(Story::fixture)
                        .filter("InstalledSite"::equals)
                        .isPresent()))
                .extracting(Row::group)
                .isNotEmpty()
                .isSubsetOf(repeated);
    }

    @Test
    void ciNamesASliceAndASeed() throws IOException {
        List<String> lines = Files.readAllLines(ROOT.resolve(".ci/slice"));

        assertThat(lines).anyMatch(line -> budget.groupsNamed("slice-").contains(line.replace(' ', '-')));
        assertThat(lines).anyMatch(line -> line.matches("seed [0-9]+"));
    }

    @Test
    void theQuickRunFitsItsLimit() {
        assertFits("scripts/test", rows(row -> row.group().equals("quick")), QUICK_MINUTES);
    }

    @Test
    void theCoreFitsItsLimitAndCiFitsWithEverySlice() {
        assertFits("the core", rows(BudgetTest::isInTheCore), CORE_MINUTES);
        for (String slice : budget.groupsNamed("slice-")) {
            assertFits(
                    "the core with " + slice,
                    rows(row -> isInTheCore(row) || row.group().equals(slice)),
                    CI_MINUTES);
        }
    }

    @Test
    void everyPartOfTheReleaseTestsFitsItsLimit() {
        for (String part : budget.groupsNamed("release-")) {
            assertFits(
                    part,
                    rows(row -> row.group().equals(part) || row.name().equals(QUICK_BUILD)),
                    RELEASE_PART_MINUTES);
        }
    }

    private static boolean isInTheCore(Row row) {
        return row.group().matches("quick|core") && !row.name().equals(QUICK_BUILD);
    }

    @SuppressWarnings("SystemOut")
    private static void assertFits(String run, List<Row> rows, int minutes) {
        int seconds = budget.seconds(rows);
        System.out.printf("%s: %d of %d s%n", run, seconds, minutes * 60);
        assertThat(seconds).as("recorded seconds of %s", run).isBetween(1, minutes * 60);
    }

    private static List<Row> rows(Predicate<Row> condition) {
        return budget.rows().stream().filter(condition).toList();
    }
}
