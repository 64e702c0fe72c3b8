package io.usher.node.accessrecord;

import io.usher.node.replication.Deadline;
import io.usher.node.replication.ReplicationException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Answers one query from the record as it was at one moment. For one thread. */
public final class RecordReader {
    /** How far before a period connections are looked for. Without a bound, each report would read the whole record. */
    private static final long LOOK_BACK_MILLIS = Duration.ofDays(31).toMillis();

    private final Contents contents;
    private final boolean isCurrent;
    private final LineReader lines;

    RecordReader(Path root, Contents contents, boolean isCurrent) {
        this.contents = contents;
        this.isCurrent = isCurrent;
        this.lines = new LineReader(root);
    }

    /**
     * Some events, and where the next ones begin.
     *
     * @param next the position after which to continue
     * @param hasMore whether the page was full
     */
    public record EventPage(List<AccessEvent> events, EventPosition next, boolean hasMore) {}

    /** False while this broker cannot write, and so lacks the latest events. */
    public boolean isCurrent() {
        return isCurrent;
    }

    /** The revision of the latest event that was deleted because of its age; 0 for none. */
    public long expired() {
        return contents.expired();
    }

    /** The names of the files that were missing or had damaged lines, of those that were read. */
    public List<String> damaged() {
        return List.copyOf(lines.damaged());
    }

    /** The gaps that may hide events of a period behind a position. */
    public List<Gap> gaps(EventFilter filter, EventPosition after) {
        return contents.gaps().stream()
                .filter(gap -> gap.last() >= after.nextRevision() && filter.overlaps(gap.startTime(), gap.endTime()))
                .toList();
    }

    /** The gap from the end of the record to a later revision, if there is one. */
    public Optional<Gap> gapUpTo(long revision, long time) {
        return revision > contents.revision()
                ? Optional.of(new Gap(contents.revision() + 1, revision, contents.time(), time))
                : Optional.empty();
    }

    /** The first events behind a position. */
    public EventPage oldest(EventFilter filter, EventPosition after, int limit, Deadline deadline) {
        List<AccessEvent> events = new ArrayList<>();
        for (DayFile file : files(filter)) {
            if (file.last() >= after.nextRevision() && events.size() < limit) {
                read(file, after.nextRevision(), deadline, line -> {
                    if (filter.matches(line) && line.position().compareTo(after) > 0) {
                        events.add(line.event());
                    }
                    return events.size() < limit;
                });
            }
        }
        if (events.size() == limit) {
            return new EventPage(events, events.get(limit - 1).position(), true);
        }
        EventPosition end = EventPosition.endOf(contents.revision());
        return new EventPage(events, end.compareTo(after) > 0 ? end : after, false);
    }

    /** The last events before a position, the newest first. */
    public EventPage newest(EventFilter filter, EventPosition before, int limit, Deadline deadline) {
        List<AccessEvent> events = new ArrayList<>();
        List<DayFile> files = files(filter);
        for (int i = files.size() - 1; i >= 0 && events.size() < limit; i--) {
            Deque<AccessEvent> latest = new ArrayDeque<>();
            int wanted = limit - events.size();
            read(files.get(i), 0, deadline, line -> {
                boolean isBefore = line.position().compareTo(before) < 0;
                if (isBefore && filter.matches(line)) {
                    latest.addFirst(line.event());
                    if (latest.size() > wanted) {
                        latest.removeLast();
                    }
                }
                return isBefore;
            });
            events.addAll(latest);
        }
        return events.size() == limit
                ? new EventPage(events, events.get(limit - 1).position(), true)
                : new EventPage(events, EventPosition.endOf(0), false);
    }

    /** Adds the events of a period to totals. */
    public void count(Totals totals, Deadline deadline) {
        EventFilter filter = totals.filter();
        EventFilter extended = filter.since(filter.startTime() - LOOK_BACK_MILLIS);
        for (DayFile file : files(extended)) {
            read(file, 0, deadline, line -> {
                if (line.time() >= filter.endTime()) {
                    return false;
                }
                totals.add(line, extended.matches(line));
                return true;
            });
        }
        totals.finish(Math.min(filter.endTime(), contents.time()));
    }

    /** The earliest events that the record has in a range of revisions; empty if it lacks the whole range. */
    public Optional<Excerpt> excerpt(long first, long last) {
        try {
            return new ExcerptReader(contents, lines).read(first, last);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the access record: " + e.getMessage(), e);
        }
    }

    private List<DayFile> files(EventFilter filter) {
        return contents.files().stream()
                .filter(file -> filter.overlaps(file.startTime(), file.endTime()))
                .toList();
    }

    private void read(DayFile file, long revision, Deadline deadline, Predicate<Line> visitor) {
        if (deadline.remaining().compareTo(Duration.ZERO) <= 0) {
            throw new ReplicationException(
                    ReplicationException.Meaning.EXPIRED, "the access record was read up to " + file.day());
        }
        lines.read(file, revision, visitor);
    }
}
