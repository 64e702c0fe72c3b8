package io.usher.node.broker;

import java.io.IOException;

/**
 * A broker was refused its first start. Nothing was written, so an automatic restart would not help, and its error
 * could hide this one.
 */
public final class FirstStartException extends IOException {

    private static final long serialVersionUID = 1L;

    public FirstStartException(IOException why) {
        super(why.getMessage(), why);
    }
}
