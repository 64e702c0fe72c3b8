package io.usher.core.model.health;

/** The effect of a host's health on new sessions. */
public enum HealthState {
    HEALTHY,
    /** It gets none, unless its pool {@linkplain PoolHealth#failsOpen fails open}. */
    UNHEALTHY,
    /** It gets a few at a time. */
    RECOVERING
}
