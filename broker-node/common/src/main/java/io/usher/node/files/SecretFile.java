package io.usher.node.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A file that holds one password. No message quotes any of it. */
public final class SecretFile {
    private static final int MAX_BYTES = 4_096;

    private SecretFile() {}

    /**
     * Returns the only line of the file without its line end. Spaces count, since a password may end with one.
     *
     * @throws IOException when it cannot be read or holds anything else; the message names the file
     */
    public static String read(Path file) throws IOException {
        List<String> lines;
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
            lines = SavedText.decode(bytes)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
        } catch (UnreadableTextException e) {
            throw new IOException("expected text in " + file + ", found something else; save it as UTF-8");
        } catch (IOException e) {
            throw new IOException("cannot read " + file + ": " + e.getClass().getSimpleName(), e);
        }
        if (bytes.length > MAX_BYTES || lines.size() != 1) {
            throw new IOException("expected one line with the secret in " + file + ", found "
                    + (bytes.length > MAX_BYTES ? "more than " + MAX_BYTES + " bytes" : lines.size() + " lines"));
        }
        return lines.get(0);
    }
}
