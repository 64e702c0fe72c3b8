package io.usher.node.replication.storage;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The log of a stopped broker, verified to be intact and without gaps.
 *
 * @param first index of its first entry; empty when it has none
 * @param last index of its last entry, -1 when it has none
 * @param lastTerm of that entry
 * @param others entries without a command, each with the checksum of its bytes
 * @param groups those of them that contain the members of the group
 */
record InspectedLog(
        OptionalLong first,
        long last,
        long lastTerm,
        SortedMap<Long, Integer> others,
        SortedMap<Long, ByteString> groups) {

    static final InspectedLog EMPTY = new InspectedLog(OptionalLong.empty(), -1, 0, new TreeMap<>(), new TreeMap<>());

    /** Joins consecutive segments. */
    static InspectedLog of(List<LogSegmentScan> segments) {
        List<LogSegmentScan> filled =
                segments.stream().filter(LogSegmentScan::hasEntries).toList();
        if (filled.isEmpty()) {
            return EMPTY;
        }
        SortedMap<Long, Integer> others = new TreeMap<>();
        SortedMap<Long, ByteString> groups = new TreeMap<>();
        filled.forEach(segment -> {
            others.putAll(segment.others());
            groups.putAll(segment.groups());
        });
        LogSegmentScan newest = filled.get(filled.size() - 1);
        return new InspectedLog(
                OptionalLong.of(filled.get(0).start()), newest.lastIndex(), newest.lastTerm(), others, groups);
    }

    /** Whether the log contains the entry. */
    boolean holds(long index) {
        return first.isPresent() && first.getAsLong() <= index && index <= last;
    }

    /** Whether the log contains the entry, without a command and with these bytes. */
    boolean holds(long index, int checksum) {
        return Integer.valueOf(checksum).equals(others.get(index));
    }

    /** Whether the log is not empty, but ends before that entry. */
    boolean endsBefore(long index) {
        return first.isPresent() && last < index;
    }

    /**
     * Refuses a snapshot that this log does not continue.
     *
     * @param index of the last entry that the snapshot reflects, -1 without a snapshot
     * @param command index of the last entry whose commands are in its state, -1 without any
     * @param durable index up to which the log was on disk for certain
     */
    void requireGoesOnFrom(long index, long command, long durable) throws StorageRefusedException {
        if (first.isPresent() && first.getAsLong() > index + 1) {
            throw refused("entries " + (index + 1) + " to " + (first.getAsLong() - 1)
                    + " are gone: the newest readable snapshot ends before them, and the log begins after them");
        }
        if (Math.max(last, index) < durable) {
            throw refused("the newest snapshot that can be read ends at " + index + " and the log at " + last
                    + ", but it was on disk up to " + durable);
        }
        if (command > index || hasCommand(command, index)) {
            throw refused("the snapshot of entry " + index + " holds the state after entry " + command
                    + ", so the file does not match its name");
        }
    }

    private static StorageRefusedException refused(String what) {
        return new StorageRefusedException(what + ". " + StorageRefusedException.REPLACE);
    }

    /** Whether there is an entry with a command after one index, up to another. */
    private boolean hasCommand(long after, long upTo) {
        long end = Math.min(upTo, last);
        for (long index = Math.max(after + 1, first.orElse(Long.MAX_VALUE)); index <= end; index++) {
            if (!others.containsKey(index)) {
                return true;
            }
        }
        return false;
    }
}
