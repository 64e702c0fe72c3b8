package io.usher.node.accessrecord;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Reads one excerpt for another broker. */
final class ExcerptReader {
    /** An excerpt ends with the revision that exceeds this. */
    private static final int ENOUGH_BYTES = 2 << 20;

    private final Contents contents;
    private final LineReader reader;
    private final ByteArrayOutputStream lines = new ByteArrayOutputStream();
    private long first;
    private long last;
    private long startTime = Long.MAX_VALUE;
    private long endTime;
    private long latestCopied;

    ExcerptReader(Contents contents, LineReader reader) {
        this.contents = contents;
        this.reader = reader;
    }

    /** Returns the earliest events that the record has in a range of revisions; empty if it lacks the whole range. */
    Optional<Excerpt> read(long from, long to) throws IOException {
        first = from;
        last = Math.min(to, contents.revision());
        contents.gaps().forEach(this::avoid);
        if (first > last) {
            return Optional.empty();
        }
        List<DayFile> files = contents.files().stream()
                .filter(file -> file.last() >= first && file.first() <= last)
                .limit(2)
                .toList();
        if (files.size() == 2) {
            last = files.get(1).first() - 1;
            endTime = files.get(1).startTime();
        }
        if (!files.isEmpty()) {
            reader.read(files.get(0), first, this::copy);
        }
        if (!reader.damaged().isEmpty()) {
            throw new IOException("its file " + reader.damaged().first() + " is damaged");
        }
        long expired = Math.min(contents.expired(), last);
        return Optional.of(
                new Excerpt(first, last, startTime, endTime, expired, ByteString.copyFrom(lines.toByteArray())));
    }

    private void avoid(Gap gap) {
        if (gap.contains(first)) {
            first = gap.last() + 1;
            startTime = gap.endTime();
        } else if (gap.first() > first && gap.first() <= last) {
            last = gap.first() - 1;
            endTime = gap.startTime();
        }
    }

    private boolean copy(Line line) {
        if (line.revision() > last) {
            return false;
        }
        if (lines.size() >= ENOUGH_BYTES && line.revision() > latestCopied) {
            last = line.revision() - 1;
            endTime = line.time();
            return false;
        }
        line.copyTo(lines);
        latestCopied = line.revision();
        return true;
    }
}
