package io.usher.core.model.authority;

/** The phases of a rotation, in order. Each begins when every broker has completed the one before. */
public enum RotationPhase {
    /** The brokers get the new CAs, and trust them beside the old ones. */
    TRUST,
    /** The brokers show each other certificates of the new CA. */
    BROKERS,
    /** The old CA for brokers is refused. Hosts, gateways and people renew their certificates from the new CA. */
    CLIENTS,
    /** The brokers show clients certificates of the new CA. */
    SWITCH,
    /** The old CA for clients is refused. */
    DROP,
    /** The rotation is over. */
    DONE;

    /** Whether this is the other phase, or a later one. */
    public boolean hasReached(RotationPhase other) {
        return compareTo(other) >= 0;
    }

    /** The phase that follows; the last one stays. */
    public RotationPhase next() {
        return switch (this) {
            case TRUST -> BROKERS;
            case BROKERS -> CLIENTS;
            case CLIENTS -> SWITCH;
            case SWITCH -> DROP;
            case DROP, DONE -> DONE;
        };
    }
}
