package io.usher.node.wire;

/** The health check names that a broker supports in addition to service names. Needs no role. */
public final class HealthNames {

    /** Says that the broker respects validate_only. The command line of 1.0.0 asks for it before a dry run. */
    public static final String VALIDATE_ONLY = "validate-only";

    private HealthNames() {}
}
