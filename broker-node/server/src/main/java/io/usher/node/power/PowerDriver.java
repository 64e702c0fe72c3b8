package io.usher.node.power;

/**
 * Controls machines. Each call blocks, may be repeated without harm, and ends when its thread is interrupted. That a
 * call returns means only that the request was accepted: {@link #state} tells what has happened. Thread-safe.
 */
public interface PowerDriver {

    /** What a driver knows of a machine. */
    enum State {
        /** Anything but off: also booting, paused or shutting down. */
        ON,
        OFF,
        /** This kind of driver cannot tell. */
        UNKNOWN
    }

    /** Whether it can stop and reset machines at all. */
    default boolean canSwitchOff() {
        return true;
    }

    State state(DriverCall call) throws DriverException, InterruptedException;

    /** Switches the machine on, or wakes it. */
    void start(DriverCall call) throws DriverException, InterruptedException;

    /** Asks the machine to shut down. A guest that is still booting may miss the request. */
    void stop(DriverCall call) throws DriverException, InterruptedException;

    /** Switches the machine off and restores its snapshot. Unlike the others, it returns only when that is done. */
    void reset(DriverCall call) throws DriverException, InterruptedException;
}
