package io.usher.node.cli.option;

import io.usher.node.cli.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** A join token on the command line, or a dash for standard input, which keeps it out of process lists and history. */
public final class TokenArgument {

    public static final String STANDARD_INPUT = "-";

    /** Twice the longest token, for line breaks and blanks. */
    private static final int MAX_BYTES = 4_096;

    private TokenArgument() {}

    /**
     * Returns the text of the token.
     *
     * @throws IllegalArgumentException when the input is empty, too long or unreadable; the message does not repeat it
     */
    public static String text(String argument, Terminal terminal, InputStream input) {
        if (!argument.equals(STANDARD_INPUT)) {
            return argument;
        }
        String text =
                terminal.isInteractive() ? terminal.asksForSecret("Join token:").orElse("") : read(input);
        if (text.isBlank()) {
            throw new IllegalArgumentException("expected a join token on standard input, found nothing");
        }
        return text;
    }

    private static String read(InputStream input) {
        byte[] bytes;
        try {
            bytes = input.readNBytes(MAX_BYTES + 1);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read standard input: " + e.getMessage(), e);
        }
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "expected only a join token on standard input, found more than " + MAX_BYTES + " bytes");
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
