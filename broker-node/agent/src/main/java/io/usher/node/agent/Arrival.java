package io.usher.node.agent;

import java.time.Duration;

/**
 * An admitted user who has not been seen at a desktop yet.
 *
 * @param since when the time limit for the desktop begins: at the admission, and again when a client disconnects
 * @param at when the user was admitted
 * @param isReturn whether the session had a desktop at the admission
 */
record Arrival(String user, Duration since, Duration at, boolean isReturn) {
    Arrival leftAt(Duration now) {
        return new Arrival(user, now, at, isReturn);
    }

    boolean hasReturnedAndLeft() {
        return isReturn && since.compareTo(at) > 0;
    }
}
