package io.usher.node.http;

import com.google.rpc.Code;

/**
 * Rejects an HTTP request that does not become a call, with the answer to it. Expected, not a defect: carries no stack
 * trace.
 */
final class RefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient HttpReply reply;

    /**
     * A refusal.
     *
     * @param status HTTP status
     * @param message what was expected and what was found
     */
    RefusedException(int status, Code code, String message) {
        this(HttpReply.error(status, code, message));
    }

    RefusedException(HttpReply reply) {
        super("refused", null, false, false);
        this.reply = reply;
    }

    HttpReply reply() {
        return reply;
    }
}
