package io.usher.node.accessrecord;

import io.usher.node.replication.storage.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The file that says which contents are on disk for certain. It is replaced atomically, after the files that it names
 * were forced to the disk.
 */
final class Checkpoint {
    static final String NAME = "checkpoint";

    private static final String FORMAT = "usher access record 1";

    private Checkpoint() {}

    static void write(Path file, Contents contents) throws IOException {
        DurableFile.write(file, out -> out.write(bytes(contents)));
    }

    static byte[] bytes(Contents contents) {
        StringBuilder text = new StringBuilder(FORMAT + "\n");
        text.append(line("revision", contents.revision(), contents.time(), contents.expired()));
        contents.files().forEach(day -> text.append(line("file", day.day(), day.first(), day.last(), day.bytes())));
        contents.gaps()
                .forEach(gap -> text.append(line("gap", gap.first(), gap.last(), gap.startTime(), gap.endTime())));
        return (text + checksum(text.toString())).getBytes(StandardCharsets.US_ASCII);
    }

    /** Throws {@link IOException} also for a damaged file, and says what to do then. */
    static Contents read(Path file) throws IOException {
        return parse(Files.readAllBytes(file)).orElseThrow(() -> unusable(file, "is damaged, or of a later release"));
    }

    /** Returns empty for damaged bytes, and for those of a later release. */
    static Optional<Contents> parse(byte[] bytes) {
        String whole = new String(bytes, StandardCharsets.ISO_8859_1);
        String text = whole.substring(0, Math.max(0, whole.lastIndexOf("checksum ")));
        boolean isIntact = whole.equals(text + checksum(text)) && text.startsWith(FORMAT + "\n");
        try {
            return isIntact ? Optional.of(contents(text)) : Optional.empty();
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
            // Anyone who can change a backup can compute the checksum.
            return Optional.empty();
        }
    }

    private static Contents contents(String text) {
        List<String[]> lines =
                text.lines().skip(1).map(line -> line.split(" ", -1)).toList();
        List<DayFile> files = new ArrayList<>();
        List<Gap> gaps = new ArrayList<>();
        for (String[] words : lines) {
            if (words[0].equals("file")) {
                files.add(new DayFile(LocalDate.parse(words[1]), number(words, 2), number(words, 3), number(words, 4)));
            } else if (words[0].equals("gap")) {
                gaps.add(new Gap(number(words, 1), number(words, 2), number(words, 3), number(words, 4)));
            }
        }
        String[] head = lines.get(0);
        return new Contents(number(head, 1), number(head, 2), number(head, 3), files, gaps);
    }

    static IOException unusable(Path file, String why) {
        return new IOException(file + " " + why + "; move its directory away, and the broker copies the record from the"
                + " other brokers");
    }

    private static long number(String[] words, int index) {
        return Long.parseLong(words[index]);
    }

    private static String line(Object... words) {
        return Stream.of(words).map(Object::toString).collect(Collectors.joining(" ", "", "\n"));
    }

    private static String checksum(String text) {
        CRC32C sum = new CRC32C();
        sum.update(text.getBytes(StandardCharsets.ISO_8859_1));
        return line("checksum", sum.getValue());
    }
}
