package io.usher.node.accessrecord;

import com.google.protobuf.ByteString;

/**
 * All events of a range of revisions, as one broker hands them to another. They are of one day.
 *
 * @param startTime events before the range are not newer than this
 * @param endTime events after the range are not older than this
 * @param expired revision of the latest event up to the end of the range that was deleted because of its age
 * @param lines as they are stored; may be empty
 */
public record Excerpt(long first, long last, long startTime, long endTime, long expired, ByteString lines) {}
