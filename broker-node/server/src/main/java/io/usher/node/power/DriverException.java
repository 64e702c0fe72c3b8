package io.usher.node.power;

/** A failed call to a driver. Its message is for the help desk, and is stored in the replicated log. */
public final class DriverException extends Exception {
    private static final long serialVersionUID = 1L;

    public DriverException(String message) {
        super(message);
    }

    static DriverException timedOut() {
        return new DriverException("the driver did not answer within its timeout");
    }
}
