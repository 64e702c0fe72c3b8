package io.usher.node.process;

/** A monotonic clock of this machine, comparable by difference only. */
@FunctionalInterface
public interface NanoClock {

    /** The clock of the JVM, which stands still while the machine is suspended. */
    NanoClock SYSTEM = System::nanoTime;

    long nanoTime();
}
