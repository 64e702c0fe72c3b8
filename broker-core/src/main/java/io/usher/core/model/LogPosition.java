package io.usher.core.model;

/**
 * The position of a command in the log. Every id, fence and ticket that the core creates is such a position, so that
 * brokers agree on it without a generator.
 *
 * @param index index of the Raft log entry, also called the revision; 0 only for {@link #NONE}
 * @param ordinal place of the command within its entry, from 0
 */
public record LogPosition(long index, int ordinal) implements Comparable<LogPosition> {

    /** Maximum commands in one entry; ordinals of commands are below it, and derived positions above. */
    public static final int MAX_COMMANDS = 4096;

    /** The position before every command. */
    public static final LogPosition NONE = new LogPosition(0, 0);

    public LogPosition {
        if (index < 0 || ordinal < 0) {
            throw new IllegalArgumentException("log position must not be negative, found " + index + "-" + ordinal);
        }
    }

    /**
     * A further position for a command that has to name several things.
     *
     * @param n 1 to {@link #MAX_COMMANDS}; each gives another position, and none is the position of a command
     */
    public LogPosition derived(int n) {
        if (ordinal >= MAX_COMMANDS || n < 1 || n > MAX_COMMANDS) {
            throw new IllegalArgumentException("cannot derive position " + n + " from " + this);
        }
        return new LogPosition(index, ordinal + n * MAX_COMMANDS);
    }

    /** Whether this is the position of a command, or one that was derived from it. */
    public boolean isOf(LogPosition command) {
        return index == command.index && ordinal % MAX_COMMANDS == command.ordinal;
    }

    /**
     * The position for a hypothetical command: after this one and before every later entry. No command ever has it,
     * since no entry is that full. So no object is found under an id that is made of it, or was changed there.
     */
    public LogPosition untaken() {
        return new LogPosition(Math.max(1, index), MAX_COMMANDS - 1);
    }

    /**
     * Parses the result of {@link #toString()}.
     *
     * @throws IllegalArgumentException when the text has another form
     */
    public static LogPosition parse(String text) {
        int dash = text.indexOf('-');
        try {
            if (dash > 0) {
                LogPosition position = new LogPosition(
                        Long.parseLong(text.substring(0, dash)), Integer.parseInt(text.substring(dash + 1)));
                if (position.toString().equals(text)) {
                    return position;
                }
            }
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("log position must look like 812-3, found '" + text + "'", e);
        }
        throw new IllegalArgumentException("log position must look like 812-3, found '" + text + "'");
    }

    @Override
    public int compareTo(LogPosition other) {
        int byIndex = Long.compare(index, other.index);
        return byIndex != 0 ? byIndex : Integer.compare(ordinal, other.ordinal);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LogPosition position && index == position.index && ordinal == position.ordinal;
    }

    /** Derived positions differ only in the high bits of their ordinals, which a small hash table does not look at. */
    @Override
    public int hashCode() {
        return 31 * (31 * (int) index + ordinal % MAX_COMMANDS) + ordinal / MAX_COMMANDS;
    }

    @Override
    public String toString() {
        return index + "-" + ordinal;
    }
}
