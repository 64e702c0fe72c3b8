package io.usher.node.accessrecord;

import static io.usher.node.accessrecord.SampleLog.events;
import static io.usher.node.accessrecord.SampleLog.gaps;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A record of five days, with an event on each, goes into an archive and comes back. */
class RecordCopyTest {
    private final SampleLog log = new SampleLog();
    private final List<AccessRecord> opened = new ArrayList<>();
    private final Path folder;
    private final Path archive;
    private final List<AccessEvent> original;
    private final List<DayFile> days;

    RecordCopyTest(@TempDir Path folder) {
        this.folder = folder;
        this.archive = folder.resolve("site.backup");
        for (int day = 0; day < 5; day++) {
            log.elapse(Duration.ofDays(1));
            log.refuse("user" + day);
        }
        AccessRecord record = start("old", 0);
        record.save();
        original = events(record);
        days = record.writer().contents().files();
    }

    @AfterEach
    void close() {
        opened.forEach(AccessRecord::close);
    }

    private AccessRecord start(String name, long snapshot) {
        AccessRecord record = new AccessRecord(folder.resolve(name), () -> Long.MAX_VALUE);
        opened.add(record);
        log.show(record, snapshot, log.revision());
        return record;
    }

    private void save(long maxBytes) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            // So that a test finds the lines in it.
            zip.setLevel(0);
            zip.putNextEntry(new ZipEntry("state.backup"));
            new RecordCopy(folder.resolve("old")).addTo(zip, maxBytes);
        }
    }

    private AccessRecord restore() throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            new RecordCopy(folder.resolve("new")).restoreFrom(zip);
        }
        return start("new", log.revision());
    }

    private void verify() throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            RecordCopy.verify(zip);
        }
    }

    @Test
    void keepsTheNewestDaysThatFitAndSaysWhereTheyBegin() throws IOException {
        save(days.get(3).bytes() + days.get(4).bytes() + 1);
        verify();

        AccessRecord restored = restore();

        assertThat(events(restored)).isEqualTo(original.subList(3, 5));
        assertThat(gaps(restored))
                .containsExactly(new Gap(1, days.get(2).last(), 0, days.get(2).endTime()));
    }

    @Test
    void aDamagedDayFailsTheCheckAndCostsARestoreOnlyThatDay() throws IOException {
        save(RecordCopy.MAX_BYTES);
        String bytes = Files.readString(archive, StandardCharsets.ISO_8859_1);
        Files.writeString(archive, bytes.replace("user0", "userX"), StandardCharsets.ISO_8859_1);

        assertThatThrownBy(this::verify)
                .isInstanceOf(ZipException.class)
                .hasMessageContaining(days.get(0).name());
        AccessRecord restored = restore();
        assertThat(events(restored)).isEqualTo(original.subList(1, 5));
        assertThat(gaps(restored)).hasSize(1);
    }

    @Test
    void aLinkInPlaceOfADayIsNotFollowed() throws IOException {
        Path day = folder.resolve("old").resolve(days.get(0).name());
        Files.delete(day);
        Files.createSymbolicLink(day, Files.writeString(folder.resolve("other"), "only for root"));

        save(RecordCopy.MAX_BYTES);

        assertThat(archive).content(StandardCharsets.ISO_8859_1).doesNotContain("only for root");
        assertThat(events(restore())).isEqualTo(original.subList(1, 5));
    }

    @Test
    void aDamagedCheckpointDoesNotFailTheBackup() throws IOException {
        Files.writeString(folder.resolve("old").resolve(Checkpoint.NAME), "damaged");

        save(RecordCopy.MAX_BYTES);

        verify();
        assertThat(events(restore())).isEmpty();
    }
}
