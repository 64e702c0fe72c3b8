package io.usher.node.accessrecord;

import static io.usher.node.accessrecord.SampleLog.events;
import static io.usher.node.accessrecord.SampleLog.gaps;
import static io.usher.node.accessrecord.SampleLog.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No event is lost or doubled, whatever happens to a broker or its disk; or else the record says so. */
class AccessRecordTest {
    @TempDir
    private Path folder = Path.of("");

    private final SampleLog log = new SampleLog();
    private final List<AccessRecord> opened = new ArrayList<>();
    private final AtomicLong room = new AtomicLong(Long.MAX_VALUE);

    @AfterEach
    void close() {
        opened.forEach(AccessRecord::close);
    }

    private AccessRecord open(String broker) {
        return open(broker, 100_000);
    }

    private AccessRecord open(String broker, int backlog) {
        AccessRecord record = new AccessRecord(folder.resolve(broker), room::get, backlog, System::nanoTime);
        opened.add(record);
        return record;
    }

    private AccessRecord complete() {
        AccessRecord record = open("complete");
        log.show(record, 0, log.revision());
        return record;
    }

    private void refuse(int users, Duration apart) {
        for (int i = 0; i < users; i++) {
            log.refuse("user" + log.revision());
            log.elapse(apart);
        }
    }

    /** Ends a record without a checkpoint. */
    private void crash(AccessRecord record) {
        record.writer().flush();
        record.writer().close();
    }

    private static void fill(AccessRecord record, AccessRecord... others) {
        List<ExcerptSource> sources =
                Stream.of(others).map(AccessRecordTest::source).toList();
        record.writer().flush();
        try (GapFiller filler = new GapFiller(record, () -> sources)) {
            filler.attempt();
        }
    }

    private static ExcerptSource source(AccessRecord other) {
        return (first, last) -> read(other, reader -> reader.excerpt(first, last));
    }

    private List<Path> files(String broker) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(broker))) {
            return files.filter(file -> file.toString().endsWith(".events"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void survivesAnyMixOfCrashesRestartsAndSnapshots() {
        long seed = Seeds.first();
        Random random = new Random(seed);
        refuse(200, Duration.ofMinutes(50));
        AccessRecord complete = complete();
        AccessRecord record = open("b1");
        long snapshot = 0;
        for (long applied = 0; applied < log.revision(); ) {
            applied = Math.min(log.revision(), applied + random.nextInt(25));
            log.show(record, snapshot, applied);
            switch (random.nextInt(4)) {
                case 0 -> {
                    record.beforeSnapshot();
                    snapshot = applied;
                }
                case 1 -> {
                    // A snapshot from the primary.
                    applied = Math.min(log.revision(), applied + random.nextInt(25));
                    snapshot = applied;
                }
                case 2 -> fill(record, complete);
                default -> record.close();
            }
            crash(record);
            record = open("b1");
        }
        log.show(record, snapshot, log.revision());
        fill(record, complete);

        assertThat(events(record)).as("seed " + seed).hasSize(200).isEqualTo(events(complete));
        assertThat(gaps(record)).as("seed " + seed).isEmpty();
    }

    @Test
    void aBrokerAloneLosesNothingWhenItCrashesAfterItsOwnSnapshot() throws IOException {
        refuse(20, Duration.ofHours(2));
        AccessRecord first = open("b1");
        log.show(first, 0, 15);
        first.beforeSnapshot();
        log.showMore(first, 15, log.revision());
        crash(first);
        for (Path file : files("b1")) {
            Files.writeString(file, "torn\0\0\0", StandardOpenOption.APPEND);
        }

        AccessRecord second = open("b1");
        log.show(second, 15, log.revision());

        assertThat(events(second)).hasSize(20).isEqualTo(events(complete()));
        assertThat(gaps(second)).isEmpty();
    }

    @Test
    void takesFromEachBrokerWhatItHasAndNamesTheRest() {
        refuse(40, Duration.ofHours(1));
        AccessRecord early = open("early");
        log.show(early, 10, 20);
        AccessRecord late = open("late");
        log.show(late, 30, log.revision());
        AccessRecord joined = open("joined");
        log.show(joined, 40, log.revision());

        fill(joined, late, early);

        assertThat(gaps(joined))
                .extracting(gap -> gap.first() + "-" + gap.last())
                .containsExactly("1-10", "21-30");
        assertThat(gaps(joined).get(0)).isEqualTo(gaps(early).get(0));
        assertThat(events(joined))
                .isEqualTo(events(complete()).stream()
                        .filter(event -> gaps(joined).stream()
                                .noneMatch(gap -> gap.contains(event.position().revision())))
                        .toList());
    }

    @Test
    void waitsForABrokerThatDoesNotAnswerBeforeItGivesAGapUp() {
        refuse(10, Duration.ZERO);
        AccessRecord joined = open("joined");
        log.show(joined, 10, log.revision());
        Gap gap = gaps(joined).get(0);
        ExcerptSource down = (first, last) -> {
            throw new IOException("down");
        };
        try (GapFiller filler = new GapFiller(joined, () -> List.of(down))) {
            filler.attempt();
            assertThat(filler.isUnfillable(gap)).isFalse();

            IntStream.range(1, 20).forEach(attempt -> filler.attempt());
            assertThat(filler.isUnfillable(gap)).isTrue();
        }
    }

    @Test
    void copiesADayThatIsLargerThanOneExcerpt() {
        for (int i = 0; i < 9_000; i++) {
            log.refuse("u".repeat(200) + i);
        }
        AccessRecord complete = complete();
        AccessRecord joined = open("joined");
        log.show(joined, log.revision(), log.revision());

        assertThat(read(complete, reader -> reader.excerpt(1, log.revision()))
                        .orElseThrow()
                        .last())
                .isLessThan(log.revision());
        fill(joined, complete);

        assertThat(events(joined).equals(events(complete))).isTrue();
    }

    @Test
    void keepsEventsWhileTheDiskIsFullAndLeavesAGapBeyondItsBacklog() {
        refuse(30, Duration.ofHours(1));
        AccessRecord record = open("b1", 10);
        room.set(0);

        log.show(record, 0, log.revision());

        assertThat(read(record, RecordReader::isCurrent)).isFalse();
        assertThat(record.warning().orElseThrow().toString()).contains("access record", "nearly full");
        room.set(Long.MAX_VALUE);
        assertThat(events(record)).hasSize(10);
        assertThat(record.warning()).isEmpty();
        assertThat(gaps(record)).hasSize(1);
        AccessRecord complete = complete();
        fill(record, complete);
        assertThat(events(record)).isEqualTo(events(complete));
    }

    @Test
    void repeatsAWriteThatFailedHalfWay() throws IOException {
        refuse(2, Duration.ofDays(1));
        AccessRecord record = open("b1");
        log.show(record, 0, 1);
        record.writer().flush();
        Path inTheWay = folder.resolve("b1/2026-03-02." + log.revision() + ".events");
        Files.createDirectory(inTheWay);

        log.showMore(record, 1, log.revision());
        assertThat(record.writer().flush()).isFalse();
        Files.delete(inTheWay);

        assertThat(events(record)).hasSize(2).isEqualTo(events(complete()));
    }

    @Test
    void namesADamagedFileAndCopiesItAgainOnceItIsDeleted() throws IOException {
        refuse(30, Duration.ofHours(2));
        AccessRecord complete = complete();
        AccessRecord first = open("b1");
        log.show(first, 0, log.revision());
        first.writer().flush();
        Path file = files("b1").get(1);
        Files.writeString(file, Files.readString(file).replaceFirst("user", "fake"));

        assertThat(events(first)).hasSize(29);
        List<String> damaged = read(first, reader -> {
            reader.oldest(EventFilter.ALL, EventPosition.endOf(0), 100, SampleLog.soon());
            return reader.damaged();
        });
        assertThat(damaged).containsExactly(file.getFileName().toString());

        first.close();
        Files.delete(file);
        AccessRecord second = open("b1");
        log.show(second, log.revision(), log.revision());
        assertThat(gaps(second)).hasSize(1);
        fill(second, complete);
        assertThat(events(second)).isEqualTo(events(complete));
    }

    @Test
    void touchesNoFileWhenTheCheckpointIsDamaged() throws IOException {
        refuse(5, Duration.ofDays(1));
        complete().close();
        Files.writeString(folder.resolve("complete/checkpoint"), "usher access record 1\nrevision 0 0 0\n");

        AccessRecord again = complete();

        assertThat(again.writer().flush()).isFalse();
        assertThat(again.warning().orElseThrow().toString()).contains("is damaged", "move its directory away");
        assertThat(files("complete")).hasSize(5);
    }
}
