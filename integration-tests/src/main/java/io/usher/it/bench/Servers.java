package io.usher.it.bench;

import java.time.Duration;
import java.util.List;

/** The processes of one system under measurement. */
interface Servers {

    /** Returns their ids; the processor time of their children counts as theirs. */
    List<Long> pids();

    /** Defers the background work that the next calls cause by at least this long. */
    default void putOffWork(Duration time) {}

    /** Waits until the work that earlier calls left behind is done, which would slow the next measurement. */
    default void awaitRest() {}
}
