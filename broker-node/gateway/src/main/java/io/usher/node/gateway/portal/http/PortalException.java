package io.usher.node.gateway.portal.http;

/** The portal refuses a request. The page has a sentence for each reason, in the user's language. */
public final class PortalException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String reason;

    /**
     * Creates a refusal.
     *
     * @param status the HTTP status
     * @param message for programs and administrators; repeats nothing of the request
     */
    public PortalException(int status, String reason, String message) {
        super(message);
        this.status = status;
        this.reason = reason;
    }

    public static PortalException signedOut() {
        return new PortalException(401, "unauthenticated", "not signed in, or the sign-in has expired");
    }

    public static PortalException wrongPassword() {
        return new PortalException(401, "wrong_password", "incorrect user name or password");
    }

    public static PortalException malformed(String expected) {
        return new PortalException(400, "invalid_argument", "expected " + expected);
    }

    public int status() {
        return status;
    }

    public String reason() {
        return reason;
    }
}
