package io.usher.node.accessrecord;

import static io.usher.node.accessrecord.SampleLog.events;
import static io.usher.node.accessrecord.SampleLog.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.UpdateSecuritySettings;
import io.usher.core.model.security.SecuritySettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Days are deleted as they really pass, whatever the clock says. Each day has one event, and ten days are kept. */
class RetentionTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final SampleLog log = new SampleLog();
    private final AtomicLong nanos = new AtomicLong();
    private final Path folder;
    private AccessRecord record;
    private long shown;

    RetentionTest(@TempDir Path folder) {
        this.folder = folder;
        record = open();
    }

    private AccessRecord open() {
        return new AccessRecord(folder, () -> Long.MAX_VALUE, 1_000, nanos::get);
    }

    @BeforeEach
    void recordTenDaysAndToday() {
        keep(10);
        runFor(11);
    }

    @AfterEach
    void close() {
        record.close();
    }

    private void keep(int days) {
        SecuritySettings old = log.view().securitySettings();
        SecuritySettings changed = new SecuritySettings(
                old.strict(), false, old.signInLifetime(), old.signInIdleTimeout(), days, "", old.secondFactor());
        log.commit(new UpdateSecuritySettings(Optional.empty(), changed));
        catchUp();
    }

    private void runFor(int days) {
        for (int day = 0; day < days; day++) {
            nanos.addAndGet(DAY.toNanos());
            log.elapse(DAY);
            addEvent();
        }
    }

    private void addEvent() {
        log.refuse("alice");
        catchUp();
    }

    private void catchUp() {
        log.showMore(record, shown, log.revision());
        shown = log.revision();
        record.writer().flush();
    }

    /** Replays the whole log. */
    private void restartAfter(Duration byTheClock) {
        record.close();
        record = open();
        shown = 0;
        log.elapse(byTheClock);
        addEvent();
    }

    @Test
    void deletesTheDaysBeyondTheRetentionAndSaysUpToWhere() {
        long oldest = events(record).get(0).position().revision();

        runFor(2);

        assertThat(events(record)).hasSize(11);
        assertThat(read(record, RecordReader::expired)).isEqualTo(oldest + 1);
        assertThat(folder.toFile().list((directory, name) -> name.endsWith(".events")))
                .hasSize(11);
    }

    @Test
    void aClockThatIsFarAheadCostsADayForEachDayThatReallyPasses() {
        var before = events(record);

        restartAfter(Duration.ofDays(3_650));
        restartAfter(Duration.ZERO);
        assertThat(events(record)).containsAll(before);

        runFor(3);
        assertThat(events(record)).containsAll(before.subList(3, 11)).doesNotContain(before.get(2));
    }

    @Test
    void daysThatABrokerHasRunAreNotSavedUpForAJump() {
        keep(400);
        runFor(5);
        log.elapse(Duration.ofDays(3_650));

        addEvent();
        addEvent();

        assertThat(events(record)).hasSize(11 + 5 + 2 - 1);
    }

    @Test
    void aBrokerThatNeverRunsForADayDeletesAllTheSame() {
        for (int day = 0; day < 5; day++) {
            restartAfter(DAY);
        }

        assertThat(events(record)).hasSize(12);
    }

    @Test
    void aShorterRetentionDeletesAtOnce() {
        keep(3);

        assertThat(events(record)).hasSize(4);
    }
}
