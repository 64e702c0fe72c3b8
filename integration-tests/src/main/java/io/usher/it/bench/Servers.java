package io.usher.it.bench;

import java.time.Duration;
import java.util.List;

/** The processes of one system under measurement. */
interface Servers {

    /** Returns their ids; the processor time of their children counts as theirs. */
    List<Long> pids();

    /** Puts off the work that the next calls leave behind, for this long at least. */
    default void putOffWork(Duration time) {}

    /** Waits until the work that earlier calls left behind is done, which would slow the next measurement. */
    default void awaitRest() {}
}
