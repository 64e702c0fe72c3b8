package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;
import java.util.List;

/**
 * The loads of one tick, combined into one command by the primary. Reports of a host or incarnation that is gone are
 * skipped.
 *
 * @param loads at most one for each host, at most {@value #MAX_LOADS}
 */
public record ReportLoads(List<HostLoad> loads) implements Command {

    /** Most loads in one command. */
    public static final int MAX_LOADS = 4096;

    /** From this level on loads include starting sessions and the number of processors. */
    public static final FeatureLevel STARTING = new FeatureLevel(2);

    /** From this level on a host can ask for no new sessions. */
    public static final FeatureLevel DRAINING = new FeatureLevel(4);

    public ReportLoads {
        loads = List.copyOf(loads);
        if (loads.size() > MAX_LOADS) {
            throw new IllegalArgumentException(
                    "a report must have at most " + MAX_LOADS + " loads, found " + loads.size());
        }
    }

    @Override
    public FeatureLevel needs() {
        if (loads.stream().anyMatch(load -> load.logins() > 0)) {
            return FeatureLevel.REVISED_POWER;
        }
        if (loads.stream().anyMatch(HostLoad::draining)) {
            return DRAINING;
        }
        boolean first =
                loads.stream().allMatch(load -> load.startingMilliseats().isEmpty() && load.processors() == 0);
        return first ? FeatureLevel.FIRST : STARTING;
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** Replaces the former loads. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
