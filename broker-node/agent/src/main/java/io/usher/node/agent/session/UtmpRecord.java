package io.usher.node.agent.session;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A logon as utmp records it.
 *
 * @param pid process that began it
 * @param user who logged on
 * @param line its terminal below {@code /dev}, or a display
 * @param host origin of the user, if recorded
 * @param since time of the logon, to the second
 */
record UtmpRecord(long pid, String user, String line, Optional<String> host, Instant since) {
    private static final int USER_PROCESS = 7; // From utmp(5).
    // Kind, process, id, user, line, host, address, time. The program writes '?' for brackets within a field.
    private static final Pattern LINE = Pattern.compile("\\[(\\d+)\\] \\[(\\d+)\\] \\[[^\\]]*\\] \\[([^\\]]*)\\]"
            + " \\[([^\\]]*)\\] \\[([^\\]]*)\\] \\[[^\\]]*\\] \\[([^\\]]*)\\]");
    private static final Pattern DISPLAY = Pattern.compile(":(\\d{1,6})(\\.\\d+)?");

    /**
     * Reads a line that {@code utmpdump} printed; empty for one that is no logon of a user.
     *
     * @throws SessionSourceException if it is not such a line
     */
    static Optional<UtmpRecord> parse(String text) throws SessionSourceException {
        Matcher matcher = LINE.matcher(text.strip());
        if (!matcher.matches()) {
            throw malformed(text);
        }
        try {
            if (Integer.parseInt(matcher.group(1)) != USER_PROCESS) {
                return Optional.empty();
            }
            return Optional.of(new UtmpRecord(
                    Long.parseLong(matcher.group(2)),
                    matcher.group(3).strip(),
                    matcher.group(4).strip(),
                    Optional.of(matcher.group(5).strip()).filter(host -> !host.isEmpty()),
                    OffsetDateTime.parse(matcher.group(6).replace(',', '.')).toInstant()));
        } catch (NumberFormatException | DateTimeParseException e) {
            throw malformed(text);
        }
    }

    /** Returns the number of the X display of the logon, if it was on one. */
    Optional<Integer> display() {
        Matcher matcher = DISPLAY.matcher(line);
        return matcher.matches() ? Optional.of(Integer.valueOf(matcher.group(1))) : Optional.empty();
    }

    /** Returns a key that no later logon has. */
    String key() {
        return "utmp-" + line.replace('/', '-') + "-" + pid + "-" + since.getEpochSecond();
    }

    private static SessionSourceException malformed(String found) {
        return new SessionSourceException(
                SessionSourceException.Kind.MALFORMED, "expected a record of utmp, found '" + found.strip() + "'");
    }
}
