package io.usher.node.replication.codec;

/** The bytes are not in a format that this version knows. Must never be skipped: a broker that guesses diverges. */
public final class FormatException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public FormatException(String message) {
        super(message);
    }

    public FormatException(String message, Throwable cause) {
        super(message, cause);
    }
}
