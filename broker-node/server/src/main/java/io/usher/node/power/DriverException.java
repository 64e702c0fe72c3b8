package io.usher.node.power;

/** A failed call to a driver. Its message is for the help desk, and is stored in the replicated log. */
public final class DriverException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean isBusy;

    public DriverException(String message) {
        this(message, false);
    }

    private DriverException(String message, boolean isBusy) {
        super(message);
        this.isBusy = isBusy;
    }

    /** Long work on the hypervisor, such as a backup, holds the machine. The call should be repeated later. */
    public static DriverException busy(String message) {
        return new DriverException(message, true);
    }

    public boolean isBusy() {
        return isBusy;
    }

    static DriverException timedOut() {
        return new DriverException("the driver did not answer within its timeout");
    }
}
