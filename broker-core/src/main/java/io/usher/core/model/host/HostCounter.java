package io.usher.core.model.host;

import io.usher.core.model.pool.SeatCost;
import java.util.OptionalLong;

/** One counter of a host, independent of the record that contains it. */
public sealed interface HostCounter {

    /** Share of processor time used. */
    HostCounter CPU = new Cpu();
    /** Memory used over memory present. */
    HostCounter MEMORY = new Memory();

    /** Its reported value, in millionths of the host. */
    long measured(Load load);

    /** Its expected value, in millionths of the host; empty where that is unknown. */
    OptionalLong settled(SettledLoad load);

    /** The cost of a session, in the counter's own unit; 0 when unknown. */
    int cost(SeatCost cost);

    /** A thousandth of its capacity, in the same unit; 0 when unknown. */
    long capacity(Load load, int maxSessions);

    /** Processor time. */
    record Cpu() implements HostCounter {
        @Override
        public long measured(Load load) {
            return load.cpuPermille() * 1_000L;
        }

        @Override
        public OptionalLong settled(SettledLoad load) {
            return OptionalLong.of(load.cpu());
        }

        @Override
        public int cost(SeatCost cost) {
            return cost.cpu();
        }

        @Override
        public long capacity(Load load, int maxSessions) {
            return load.processors() * 1_000L;
        }
    }

    /** Memory. */
    record Memory() implements HostCounter {

        private static final long MAX_BYTES = 1L << 48;

        @Override
        public long measured(Load load) {
            return load.memoryRatio();
        }

        @Override
        public OptionalLong settled(SettledLoad load) {
            return OptionalLong.of(load.memory());
        }

        @Override
        public int cost(SeatCost cost) {
            return cost.memory();
        }

        @Override
        public long capacity(Load load, int maxSessions) {
            // Keeps the sum over all hosts below 2^63.
            return Math.min(load.memoryTotalBytes(), MAX_BYTES) / 1_024 / 1_000;
        }
    }

    /**
     * A custom counter. A host that does not report it counts as full: otherwise hosts without a measurement would
     * attract all users.
     */
    record Custom(String name) implements HostCounter {
        @Override
        public long measured(Load load) {
            return load.custom(name) * 1_000L;
        }

        @Override
        public OptionalLong settled(SettledLoad load) {
            return load.custom(name);
        }

        @Override
        public int cost(SeatCost cost) {
            return cost.custom(name);
        }

        /** Its unit is unknown; a host with more seats is assumed to have a larger capacity. */
        @Override
        public long capacity(Load load, int maxSessions) {
            return maxSessions;
        }
    }
}
