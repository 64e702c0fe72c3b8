package io.usher.node.files;

import com.google.common.io.CharStreams;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * The text of a file that a user wrote: UTF-8, or UTF-16 with a byte order mark. Other encodings cannot be told apart,
 * so a file in one of them is refused with the line and the cause.
 */
public final class SavedText {

    private static final Pattern LINE_END = Pattern.compile("\\R");

    /** Far above any configuration; keeps a wrong file from filling the memory. */
    private static final int USUAL_MEBIBYTES = 4;

    private SavedText() {}

    /**
     * Reads a file of a few MiB at most.
     *
     * @throws UnreadableTextException when it is no text
     * @throws IOException when it cannot be read
     */
    public static String read(Path file) throws IOException {
        try (InputStream stream = Files.newInputStream(file)) {
            return read(stream, USUAL_MEBIBYTES);
        }
    }

    /**
     * Reads a stream, which may be endless.
     *
     * @param mebibytes its largest size
     * @throws UnreadableTextException when it is no text
     * @throws IOException when it cannot be read, or is larger
     */
    public static String read(InputStream stream, int mebibytes) throws IOException {
        byte[] bytes = stream.readNBytes(mebibytes << 20);
        if (stream.read() >= 0) {
            throw new IOException("expected at most " + mebibytes + " MiB, found more");
        }
        return decode(bytes);
    }

    /**
     * Reads what a file held, or a program printed.
     *
     * @throws UnreadableTextException when it is no text
     */
    public static String decode(byte... bytes) throws UnreadableTextException {
        UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(bytes));
        String decoded;
        try {
            decoded = CharStreams.toString(reader);
        } catch (IOException e) {
            // Only decoding can fail, and the reader does not say where it failed.
            Charset charset = Charset.forName(reader.getEncoding());
            String text = withoutZero(new String(bytes, charset));
            String cause = charset.equals(StandardCharsets.UTF_8)
                    ? "saved as Latin-1, Windows-1252 or ANSI"
                    : "that was truncated";
            throw new UnreadableTextException(
                    line(text, text.indexOf('\uFFFD')),
                    "the text is not valid " + charset + ", as in a file " + cause + "; save it as UTF-8");
        }
        return withoutZero(decoded);
    }

    private static String withoutZero(String text) throws UnreadableTextException {
        int zero = text.indexOf('\0');
        if (zero >= 0) {
            throw new UnreadableTextException(
                    line(text, zero),
                    "found a zero byte, as in a binary file, UTF-32, or UTF-16 without a byte order mark;"
                            + " save it as UTF-8");
        }
        return text;
    }

    private static int line(String text, int index) {
        return 1 + (int) LINE_END.matcher(text).region(0, index).results().count();
    }
}
