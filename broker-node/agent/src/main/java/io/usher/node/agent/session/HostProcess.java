package io.usher.node.agent.session;

import io.usher.node.process.BootClock;
import java.time.Duration;
import java.util.List;

/**
 * A process as {@code /proc} shows it.
 *
 * @param pid process id
 * @param parent process id of the parent, 0 if it has none here
 * @param name command name, cut to 15 characters by the kernel
 * @param startTicks start after boot in clock ticks; with the pid it names one process forever
 * @param user name of the owner; empty unless the process was read {@linkplain ProcessTable#inFull in full}
 * @param arguments command line; empty in the same case
 */
record HostProcess(long pid, long parent, String name, long startTicks, String user, List<String> arguments) {
    private static final long TICKS_PER_SECOND = 100; // The kernel reports this unit to programs on every Linux.

    /** Returns how long the process has run. */
    Duration age(BootClock clock) {
        return clock.sinceBoot().minus(started());
    }

    /** Returns the time since boot at which the process started. */
    Duration started() {
        return Duration.ofMillis(startTicks * 1000 / TICKS_PER_SECOND);
    }
}
