package io.usher.core.model.gateway;

/** Whether a gateway is running. */
public enum GatewayState {
    /** It reports regularly. */
    UP,
    /** It has stopped reporting. */
    DOWN,
    /** It was shut down. */
    STOPPED
}
