package io.usher.node.accessrecord;

import java.util.List;

/**
 * The events of log entries that were applied one after the other, with none missing between them.
 *
 * @param after the revision before the first entry
 * @param afterTime log time of that revision
 * @param last revision of the last entry; {@code after} if there is none
 * @param lastTime log time of that revision
 */
record Run(long after, long afterTime, long last, long lastTime, List<AccessEvent> events) {}
