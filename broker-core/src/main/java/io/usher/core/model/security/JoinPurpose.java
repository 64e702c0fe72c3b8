package io.usher.core.model.security;

/** What a join token is good for. */
public enum JoinPurpose {
    /** Adds brokers to the site. */
    BROKER,
    /** Adds hosts to a pool. */
    HOST,
    /** Adds gateways. */
    GATEWAY,
    /** Gives one person a certificate. */
    USER;

    /** The organizational unit in the certificates of such holders, as the role table has it. */
    public String unit() {
        return switch (this) {
            case BROKER -> "ou:brokers";
            case HOST -> "ou:agents";
            case GATEWAY -> "ou:gateways";
            case USER -> "ou:users";
        };
    }
}
