package io.usher.node.cli.option;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.files.SavedText;
import io.usher.node.files.UnreadableTextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * A bearer token in a file, which gets the next token before this one expires. No message shows the token. For one
 * thread.
 */
final class TokenFile {

    /** Brokers accept 32 KiB of headers, and the other headers need some of that. */
    private static final int MAX_LENGTH = 30 << 10;
    /** The longest token in UTF-16, with a byte order mark and a line ending. */
    private static final int MAX_BYTES = 2 * (MAX_LENGTH + 3);

    private final Path file;
    private String latest;

    /** @throws CommandFailedException when the file cannot be read or holds no token */
    TokenFile(Path file) {
        this.file = file;
        this.latest = read(file);
    }

    /** Returns the file's current token, or the previous one if it has none, as during a rewrite. */
    String token() {
        // A pipe can be read only once.
        if (Files.isRegularFile(file)) {
            try {
                latest = read(file);
            } catch (CommandFailedException e) {
                LoggerFactory.getLogger(TokenFile.class).warn("{}; still using the previous token", e.getMessage());
            }
        }
        return latest;
    }

    private static String read(Path file) {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        } catch (IOException e) {
            throw new CommandFailedException(
                    ExitCode.USAGE, "cannot read the token", FileFailureText.of(e), "check --token-file");
        }
        String token = text(bytes).trim();
        boolean isToken = !token.isEmpty() && token.chars().allMatch(c -> c > ' ' && c < 0x7f);
        if (bytes.length > MAX_BYTES || token.length() > MAX_LENGTH || !isToken) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    "cannot use the token",
                    file + " must hold one token of at most " + MAX_LENGTH + " characters and nothing else",
                    "check --token-file");
        }
        return token;
    }

    /** Empty if the file is not text: the exception would show a part of it. */
    private static String text(byte... bytes) {
        try {
            return SavedText.decode(bytes);
        } catch (UnreadableTextException e) {
            return "";
        }
    }
}
