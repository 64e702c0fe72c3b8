package io.usher.it.bench;

import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.List;

/** Three servers with a primary, which a benchmark has started. */
interface ReplicatedServers extends Servers, ProbeTarget, AutoCloseable {

    /** The elapsed time and the servers' CPU time from their start until they served. */
    record Startup(Duration elapsed, Duration cpu) {

        static Startup since(long nanoTime, List<Long> pids) {
            return new Startup(Duration.ofNanos(System.nanoTime() - nanoTime), ProcessorTime.of(pids));
        }
    }

    Startup startup();

    /** Returns the address of the current primary. */
    String primary();

    default ManagedChannel connectToPrimary() {
        return connect(primary());
    }

    void killPrimary();

    @Override
    void close();
}
