package io.usher.it.simulation;

/**
 * A host of the simulated pool.
 *
 * @param cores processors, at least 1; memory grows with them
 * @param seats most sessions, at least 1
 * @param weight share of load relative to other hosts of any size, 1 to 10000; 100 is the default
 * @param idlePercent part of its processors and memory that it uses without sessions
 */
record Machine(int cores, int seats, int weight, int idlePercent) {

    static final int DEFAULT_WEIGHT = 100;
    /** With average sessions in all seats, a host uses four fifths of its processors and memory. */
    static final int SEATS_PER_CORE = 8;

    private static final long MEMORY_PER_CORE = 4L << 30;

    /** Returns a host with as many seats as it can carry. */
    static Machine ofSize(int cores) {
        return new Machine(cores, cores * SEATS_PER_CORE, DEFAULT_WEIGHT, 0);
    }

    Machine withSeats(int other) {
        return new Machine(cores, other, weight, idlePercent);
    }

    Machine withWeight(int other) {
        return new Machine(cores, seats, other, idlePercent);
    }

    Machine withIdlePercent(int other) {
        return new Machine(cores, seats, weight, other);
    }

    long memoryBytes() {
        return cores * MEMORY_PER_CORE;
    }

    /** Returns the share of the load that this host should have: its size times its weight. */
    double share() {
        return (double) cores * weight / DEFAULT_WEIGHT;
    }
}
