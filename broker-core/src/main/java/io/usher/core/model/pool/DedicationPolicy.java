package io.usher.core.model.pool;

import io.usher.core.model.Range;
import java.time.Duration;
import java.util.Optional;

/**
 * Whether the hosts of a pool are dedicated. Each owner is bound to one host on first use and afterwards always gets
 * that one, and the host admits no other.
 *
 * @param dedicated kind of the owners
 * @param bindingUnused how long an unused binding is kept, 1 min to 3650 days; empty for ever
 */
public record DedicationPolicy(DedicationMode dedicated, Optional<Duration> bindingUnused) {

    /** Hosts that are not dedicated. */
    public static final DedicationPolicy NONE = new DedicationPolicy(DedicationMode.OFF, Optional.empty());

    private static final Duration MIN_UNUSED = Duration.ofMinutes(1);
    private static final Duration MAX_UNUSED = Duration.ofDays(3_650);

    public DedicationPolicy {
        bindingUnused.ifPresent(
                unused -> Range.require("expiry time of unused bindings", unused, MIN_UNUSED, MAX_UNUSED));
    }

    /** Whether the hosts are dedicated. */
    public boolean isOn() {
        return dedicated != DedicationMode.OFF;
    }
}
