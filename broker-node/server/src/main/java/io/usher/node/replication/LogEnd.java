package io.usher.node.replication;

import java.util.Comparator;

/**
 * The position of the last entry in the log of a voter. A voter grants no vote to a candidate whose log is shorter than
 * its own (Raft, 5.4.1).
 *
 * @param term of the last entry
 * @param index of the last entry
 */
public record LogEnd(long term, long index) implements Comparable<LogEnd> {

    /** An empty log. Every broker of a site has at least one entry. */
    public static final LogEnd NONE = new LogEnd(0, 0);

    private static final Comparator<LogEnd> ORDER =
            Comparator.comparingLong(LogEnd::term).thenComparingLong(LogEnd::index);

    @Override
    public int compareTo(LogEnd other) {
        return ORDER.compare(this, other);
    }
}
