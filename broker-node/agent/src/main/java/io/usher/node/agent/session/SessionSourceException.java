package io.usher.node.agent.session;

/** The sessions of a host could not be read or changed. The state of the host is unknown and is read again. */
public final class SessionSourceException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Kind kind;

    /** The kind of a failure, for counting and for deciding whether waiting helps. */
    public enum Kind {
        /** A program or file of the host could not be used at all. */
        UNAVAILABLE,
        /** The source did not answer within its time limit. */
        TIMEOUT,
        /** The source's answer is not a list of sessions. */
        MALFORMED,
        /** The source reported that it failed. */
        FAILED,
        /** The source's answer is too long. */
        TOO_LARGE,
        /** The source does not support the operation. */
        UNSUPPORTED
    }

    /** Creates an exception whose message names what was expected and found. */
    public SessionSourceException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** Creates an exception with a cause. */
    public SessionSourceException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** An operation that the source, at least with its present configuration, does not support. */
    static SessionSourceException unsupported(String what) {
        return new SessionSourceException(Kind.UNSUPPORTED, "this agent is not configured to " + what);
    }

    /** Returns what went wrong. */
    public Kind kind() {
        return kind;
    }
}
