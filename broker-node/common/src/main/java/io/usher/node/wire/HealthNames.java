package io.usher.node.wire;

/** The health check names that a broker supports in addition to service names. Needs no role. */
public final class HealthNames {

    /** Reported by a broker that respects validate_only in every request that has it, and by no older one. */
    public static final String VALIDATE_ONLY = "validate-only";

    private HealthNames() {}
}
