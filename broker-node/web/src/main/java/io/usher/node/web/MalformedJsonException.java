package io.usher.node.web;

/** The body of a request is not the JSON of the expected message. The exception's message says what is wrong. */
public final class MalformedJsonException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MalformedJsonException(String why) {
        // Without a stack trace: bad input can cause thousands of these.
        super(why, null, false, false);
    }
}
