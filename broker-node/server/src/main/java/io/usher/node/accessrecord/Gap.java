package io.usher.node.accessrecord;

/**
 * Revisions whose events this broker does not have. All bounds are inclusive.
 *
 * @param startTime the events are not older than this; 0 where the record begins with the gap
 * @param endTime the events are not newer than this
 */
public record Gap(long first, long last, long startTime, long endTime) {

    boolean contains(long revision) {
        return first <= revision && revision <= last;
    }
}
