package io.usher.node.files;

import java.io.IOException;

/** The bytes are not text in a supported encoding. The message says the line, the cause and what to do. */
public final class UnreadableTextException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int line;
    private final String problem;

    UnreadableTextException(int line, String problem) {
        super("line " + line + ": " + problem);
        this.line = line;
        this.problem = problem;
    }

    /** The first line that cannot be read, from 1. */
    public int line() {
        return line;
    }

    /** The cause and what to do, without the line. */
    public String problem() {
        return problem;
    }
}
