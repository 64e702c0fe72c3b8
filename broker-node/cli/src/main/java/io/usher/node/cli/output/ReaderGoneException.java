package io.usher.node.cli.output;

/** The reader of an endless output is gone. */
public final class ReaderGoneException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ReaderGoneException() {
        super("the output cannot be written any more");
    }
}
