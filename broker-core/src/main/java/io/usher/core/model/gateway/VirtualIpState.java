package io.usher.core.model.gateway;

/** A gateway's part in the virtual IP of its site. */
public enum VirtualIpState {
    /** The site has none, or the portal does not listen in its subnet. */
    NONE,
    /** The gateway should take part, but keepalived is not running. */
    FAILED,
    STANDBY,
    HOLDER
}
