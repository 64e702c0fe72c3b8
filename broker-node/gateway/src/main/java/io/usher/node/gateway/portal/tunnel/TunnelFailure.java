package io.usher.node.gateway.portal.tunnel;

import java.util.Locale;

/** Why the gateway refuses or ends a tunnel. */
enum TunnelFailure {
    TOO_MANY_PENDING,
    /** The second connection of a tunnel has arrived at a gateway that does not have the first. */
    UNPAIRED,
    PROTOCOL,
    TIMEOUT,
    NO_TOKEN,
    TOKEN_REFUSED,
    SIGNED_OUT,
    HOST_UNREACHABLE,
    INTERNAL;

    /** Returns its name in logs and metrics. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
