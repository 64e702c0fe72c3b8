package io.usher.node.gateway.portal.rdp;

import io.usher.node.rdp.GatewayReason;
import io.usher.node.rdp.Reason;

/** Why a desktop's connection ends. */
public final class RelayException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Reason reason;

    /**
     * Creates an exception.
     *
     * @param reason error code, which the page translates into a message
     * @param message for the gateway's log
     */
    public RelayException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    RelayException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** The browser has sent something that its RDP client never sends. */
    static RelayException malformed(String expected) {
        return new RelayException(
                GatewayReason.PROTOCOL, "expected " + expected + " from the browser, found other bytes");
    }

    /** Returns the error code. */
    public Reason reason() {
        return reason;
    }
}
