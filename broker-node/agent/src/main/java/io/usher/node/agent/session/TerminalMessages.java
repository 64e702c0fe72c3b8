package io.usher.node.agent.session;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Writes messages to terminals, as {@code write} and {@code wall} do. Immutable. */
final class TerminalMessages {
    /** Writing to a terminal whose user has stopped its output blocks, so a separate program does it. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(2);

    private static final Pattern TERMINAL = Pattern.compile("[A-Za-z0-9_]+(/[A-Za-z0-9_]+)*");
    // Without this check, a message to a terminal that no longer exists would create a file of that name.
    private static final String SHOW =
            "[ -e \"$1\" ] || { echo \"there is no $1\" >&2; exit 1; }; printf '\\r\\n\\007%s\\r\\n' \"$2\" >> \"$1\"";

    private final Path devices;

    /** Creates messages for the terminals of a directory. */
    TerminalMessages(Path devices) {
        this.devices = devices;
    }

    /**
     * Shows a message.
     *
     * @param terminal name below the directory, such as {@code pts/3}
     * @throws SessionSourceException if there is no such terminal, or it accepts no text
     */
    void show(String terminal, UserMessage message) throws SessionSourceException {
        if (!TERMINAL.matcher(terminal).matches()) {
            throw new SessionSourceException(
                    SessionSourceException.Kind.MALFORMED, "expected the name of a terminal, found '" + terminal + "'");
        }
        String line = message.title().isEmpty() ? message.text() : message.title() + ": " + message.text();
        // Control characters are removed, since a message must not control a terminal.
        String harmless = line.replaceAll("\\p{Cntrl}", " ");
        new BoundedCommand(TIME_LIMIT)
                .perform(List.of(
                        "sh", "-c", SHOW, "message", devices.resolve(terminal).toString(), harmless));
    }
}
