package io.usher.node.accessrecord;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a broker's record holds at one moment: all events up to a revision, except those in gaps and those that have
 * expired.
 *
 * @param time log time of that revision
 * @param expired revision of the latest event that was deleted because of its age; 0 for none
 * @param files in order of revision
 * @param gaps in order of revision
 */
record Contents(long revision, long time, long expired, List<DayFile> files, List<Gap> gaps) {
    static final Contents EMPTY = new Contents(0, 0, 0, List.of(), List.of());

    Contents {
        files = files.stream().sorted(Comparator.comparingLong(DayFile::first)).toList();
        gaps = gaps.stream().sorted(Comparator.comparingLong(Gap::first)).toList();
    }

    /** The contents after a revision up to which nothing more is to be recorded. */
    Contents reaching(long later, long laterTime) {
        return later > revision ? new Contents(later, laterTime, expired, files, gaps) : this;
    }

    /** The contents after a revision whose events, and those before it, will not come. */
    Contents skippingTo(long later, long laterTime) {
        if (later <= revision) {
            return this;
        }
        List<Gap> more = new ArrayList<>(gaps);
        Gap gap = new Gap(revision + 1, later, time, laterTime);
        if (!more.isEmpty() && more.get(more.size() - 1).last() == revision) {
            Gap adjacent = more.remove(more.size() - 1);
            gap = new Gap(adjacent.first(), later, adjacent.startTime(), laterTime);
        }
        more.add(gap);
        return new Contents(later, laterTime, expired, files, more);
    }

    /** The file to which the next events of a day are appended; none if missing events may come between. */
    Optional<DayFile> openFile(LocalDate day) {
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(files.get(files.size() - 1))
                        .filter(last -> last.day().equals(day))
                        .filter(last -> gaps.stream().noneMatch(gap -> gap.first() > last.last()));
    }

    /** The contents with a new file, or with one that has grown. */
    Contents with(DayFile file) {
        Stream<DayFile> others = files.stream().filter(other -> other.first() != file.first());
        return new Contents(
                revision, time, expired, Stream.concat(others, Stream.of(file)).toList(), gaps);
    }

    /** The contents with a gap in place of a file. */
    Contents losing(DayFile file) {
        Gap gap = new Gap(file.first(), file.last(), file.startTime(), Math.min(time, file.endTime()));
        return new Contents(
                revision,
                time,
                expired,
                files.stream().filter(other -> !other.equals(file)).toList(),
                Stream.concat(gaps.stream(), Stream.of(gap)).toList());
    }

    /** The contents without the part of a gap that an excerpt covers. */
    Contents closing(Gap gap, Excerpt excerpt) {
        List<Gap> left = new ArrayList<>(gaps);
        left.remove(gap);
        if (gap.first() < excerpt.first()) {
            long end = Math.min(gap.endTime(), excerpt.startTime());
            left.add(new Gap(gap.first(), excerpt.first() - 1, gap.startTime(), end));
        }
        if (excerpt.last() < gap.last()) {
            long start = Math.max(gap.startTime(), excerpt.endTime());
            left.add(new Gap(excerpt.last() + 1, gap.last(), start, gap.endTime()));
        }
        return new Contents(revision, time, Math.max(expired, excerpt.expired()), files, left);
    }

    /**
     * The contents with only the newest files that fit into a size, and one gap in place of all that is before them.
     */
    Contents newest(long maxBytes) {
        int from = files.size();
        for (long left = maxBytes; from > 0 && files.get(from - 1).bytes() <= left; from--) {
            left -= files.get(from - 1).bytes();
        }
        if (from == 0) {
            return this;
        }
        DayFile cut = files.get(from - 1);
        Gap before = new Gap(1, cut.last(), 0, Math.min(time, cut.endTime()));
        Stream<Gap> later = gaps.stream().filter(gap -> gap.first() > cut.last());
        return new Contents(
                revision,
                time,
                expired,
                files.subList(from, files.size()),
                Stream.concat(Stream.of(before), later).toList());
    }

    /** The contents without the days before one. */
    Contents keepingFrom(LocalDate day) {
        long latest = files.stream()
                .filter(file -> file.day().isBefore(day))
                .mapToLong(DayFile::last)
                .reduce(expired, Math::max);
        return new Contents(
                revision,
                time,
                latest,
                files.stream().filter(file -> !file.day().isBefore(day)).toList(),
                gaps.stream()
                        .filter(gap -> !DayFile.dayOf(gap.endTime()).isBefore(day))
                        .toList());
    }
}
