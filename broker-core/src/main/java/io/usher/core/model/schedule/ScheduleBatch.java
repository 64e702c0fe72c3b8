package io.usher.core.model.schedule;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogTime;
import io.usher.core.model.Range;
import io.usher.core.model.host.HostId;
import java.util.List;

/**
 * The hosts that a rolling schedule is working on.
 *
 * @param number from 1, within the occurrence
 * @param hosts in order of id; once the occurrence was given up after the last step, those that did not come back
 * @param start time from which the offsets of the steps count
 * @param interrupted whether steps were left out, after an outage or a restore; no further batch follows
 * @param waking whether its first step waits for machines to start
 */
public record ScheduleBatch(
        int number,
        List<HostId> hosts,
        LogTime start,
        boolean interrupted,
        @AddedLater(level = 5) boolean waking) {

    /** Largest batch: its hosts are written with every step. */
    public static final int MAX_HOSTS = 100;

    public ScheduleBatch {
        hosts = List.copyOf(hosts);
        Range.require("hosts in a batch", hosts.size(), 0, MAX_HOSTS);
    }

    public ScheduleBatch with(List<HostId> newHosts) {
        return new ScheduleBatch(number, newHosts, start, interrupted, waking);
    }

    public ScheduleBatch asInterrupted() {
        return new ScheduleBatch(number, hosts, start, true, false);
    }
}
