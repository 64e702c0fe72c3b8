package io.usher.node.gateway.portal.http;

import io.usher.node.rdp.GatewayReason;
import io.usher.node.rdp.Reason;

/** The portal refuses a request. The page has a sentence for each reason, in the user's language. */
public final class PortalException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final transient Reason reason;

    /**
     * Creates a refusal.
     *
     * @param status the HTTP status
     * @param message for programs and administrators; repeats nothing of the request
     */
    public PortalException(int status, Reason reason, String message) {
        super(message);
        this.status = status;
        this.reason = reason;
    }

    public static PortalException signedOut() {
        return new PortalException(401, GatewayReason.UNAUTHENTICATED, "not signed in, or the sign-in has expired");
    }

    public static PortalException wrongPassword() {
        return new PortalException(401, GatewayReason.WRONG_PASSWORD, "incorrect user name or password");
    }

    public static PortalException malformed(String expected) {
        return new PortalException(400, GatewayReason.INVALID_ARGUMENT, "expected " + expected);
    }

    public int status() {
        return status;
    }

    public Reason reason() {
        return reason;
    }
}
