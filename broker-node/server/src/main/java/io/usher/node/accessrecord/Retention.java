package io.usher.node.accessrecord;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Decides which days of the record are deleted. Log time says which have expired, but it jumps when a site starts with
 * a wrong clock, and that looks the same as a site that was off for long. So an expired day goes only when a day has
 * really passed: the broker has run for another one, or the record has a day more than the retention. Thread-safe.
 */
final class Retention {
    /** Today, and the day that a wrong clock adds. */
    private static final int SPARE_DAYS = 2;

    private static final long DAY_NANOS = Duration.ofDays(1).toNanos();

    private final LongSupplier nanoTime;
    private final long started;
    private int days;
    private LocalDate firstUnexpired = LocalDate.EPOCH;
    private long daysRun;
    private long daysRunAtLastDeletion;
    private Optional<Shortened> shortened = Optional.empty();

    /** An administrator has asked to delete the days before one. */
    private record Shortened(long revision, LocalDate firstDay) {}

    Retention(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.started = nanoTime.getAsLong();
    }

    /** Takes the time and the retention in days at a revision, and returns whether more may be deleted now. */
    synchronized boolean observe(long revision, long time, int retention) {
        LocalDate first = DayFile.dayOf(time).minusDays(retention);
        long run = (nanoTime.getAsLong() - started) / DAY_NANOS;
        boolean hasChanged = !first.equals(firstUnexpired) || run != daysRun;
        if (retention < days) {
            shortened = Optional.of(new Shortened(revision, first));
        }
        days = retention;
        firstUnexpired = first;
        daysRun = run;
        return hasChanged;
    }

    /**
     * Returns the first day to keep. The caller deletes the earlier ones.
     *
     * @param replayed up to this revision the log was applied before the broker's start, and its changes carried out
     */
    synchronized LocalDate nextFirstDay(Contents contents, long replayed) {
        List<LocalDate> stored =
                contents.files().stream().map(DayFile::day).distinct().sorted().toList();
        int passed = Math.max(stored.size() - days - SPARE_DAYS, daysRun > daysRunAtLastDeletion ? 1 : 0);
        LocalDate paced = passed < stored.size() ? stored.get(passed) : firstUnexpired;
        LocalDate allowed = shortened
                .filter(change -> change.revision() > replayed)
                .map(Shortened::firstDay)
                .filter(paced::isBefore)
                .orElse(paced);
        shortened = Optional.empty();
        LocalDate first = allowed.isBefore(firstUnexpired) ? allowed : firstUnexpired;
        if (!stored.isEmpty() && stored.get(0).isBefore(first)) {
            daysRunAtLastDeletion = daysRun;
        }
        return first;
    }
}
