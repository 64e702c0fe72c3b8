package io.usher.node.accessrecord;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the lines of files with a buffer of fixed size, and counts those that are damaged. For one thread. */
final class LineReader {
    private static final Logger LOG = LoggerFactory.getLogger(LineReader.class);

    /** Far longer than any line. */
    private static final int BUFFER_BYTES = 64 << 10;

    private final Path root;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final Line line = new Line();
    private final SortedSet<String> damaged = new TreeSet<>();

    LineReader(Path root) {
        this.root = root;
    }

    /** Checks that lines are intact and within a range of revisions, and describes the file that they make. */
    static DayFile describe(byte[] lines, long first, long last) throws IOException {
        Line line = new Line();
        Optional<DayFile> file = Optional.empty();
        for (int start = 0, end; start < lines.length; start = end + 1) {
            end = endOfLine(lines, start, lines.length);
            if (end < 0 || !line.read(lines, start, end) || line.revision() < first || line.revision() > last) {
                throw new IOException("the events of revisions " + first + " to " + last + " arrived damaged");
            }
            long begin = file.map(DayFile::first).orElse(line.revision());
            file = Optional.of(new DayFile(DayFile.dayOf(line.time()), begin, line.revision(), end + 1L));
        }
        return file.orElseThrow();
    }

    /** The names of the files that were missing or had damaged lines. */
    SortedSet<String> damaged() {
        return damaged;
    }

    /**
     * Shows the lines of a file from a revision on.
     *
     * @param visitor returns whether it wants more; must not keep the line
     */
    void read(DayFile file, long revision, Predicate<Line> visitor) {
        try (FileChannel channel = FileChannel.open(root.resolve(file.name()))) {
            long start = revision > file.first() ? seek(channel, file, revision) : 0;
            read(channel, file, start, found -> found.revision() < revision || visitor.test(found));
        } catch (IOException e) {
            LOG.warn("cannot read {} of the access record: {}", file.name(), e.toString());
            damaged.add(file.name());
        }
    }

    /** Bisects the file. Returns the start of a line that is not behind the first one of the revision. */
    private long seek(FileChannel channel, DayFile file, long revision) throws IOException {
        long low = 0;
        long high = file.bytes();
        while (high - low > BUFFER_BYTES) {
            long middle = (low + high) / 2;
            int length = Math.max(0, channel.read(ByteBuffer.wrap(buffer, 0, BUFFER_BYTES / 4), middle));
            int start = endOfLine(buffer, 0, length) + 1;
            int end = endOfLine(buffer, start, length);
            if (end >= 0 && line.read(buffer, start, end) && line.revision() < revision) {
                low = middle + start;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private void read(FileChannel channel, DayFile file, long from, Predicate<Line> visitor) throws IOException {
        for (long offset = from; offset < file.bytes(); ) {
            int wanted = (int) Math.min(BUFFER_BYTES, file.bytes() - offset);
            int length = channel.read(ByteBuffer.wrap(buffer, 0, wanted), offset);
            int start = 0;
            for (int end; (end = endOfLine(buffer, start, length)) >= 0; start = end + 1) {
                if (!line.read(buffer, start, end)) {
                    damaged.add(file.name());
                } else if (!visitor.test(line)) {
                    return;
                }
            }
            if (start == 0) {
                // No line ends here: the file is cut short, or overwritten.
                damaged.add(file.name());
                start = wanted;
            }
            offset += start;
        }
    }

    private static int endOfLine(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] == Line.END) {
                return i;
            }
        }
        return -1;
    }
}
