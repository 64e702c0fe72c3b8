package io.usher.node.accessrecord;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names an event of the access record, the same on every broker, and orders the events.
 *
 * @param revision index of the log entry
 * @param command place of the command within the entry
 * @param event place of the event among those of the command
 */
public record EventPosition(long revision, int command, int event) implements Comparable<EventPosition> {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,18})(?:-(\\d{1,9})-(\\d{1,9}))?");

    /** The position behind all events of a revision. */
    public static EventPosition endOf(long revision) {
        return new EventPosition(revision, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** Parses the result of {@link #toString}; throws {@link IllegalArgumentException}. */
    public static EventPosition parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("must be a position such as 812-3-0, or a revision such as 812");
        }
        long revision = Long.parseLong(matcher.group(1));
        return matcher.group(2) == null
                ? endOf(revision)
                : new EventPosition(revision, Integer.parseInt(matcher.group(2)), Integer.parseInt(matcher.group(3)));
    }

    /** The first revision that may have events behind this position. */
    long nextRevision() {
        return command == Integer.MAX_VALUE ? revision + 1 : revision;
    }

    @Override
    public int compareTo(EventPosition other) {
        if (revision != other.revision) {
            return Long.compare(revision, other.revision);
        }
        return command != other.command ? Integer.compare(command, other.command) : Integer.compare(event, other.event);
    }

    @Override
    public String toString() {
        return command == Integer.MAX_VALUE ? Long.toString(revision) : revision + "-" + command + "-" + event;
    }
}
