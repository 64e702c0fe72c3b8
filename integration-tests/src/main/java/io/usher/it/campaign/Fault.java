package io.usher.it.campaign;

import java.util.Locale;

/** The faults of a campaign. Usher must keep all its guarantees under each of them. */
enum Fault {
    /** A broker gets SIGKILL. */
    KILL,
    /** A broker gets SIGSTOP. */
    PAUSE,
    /** A broker is cut off from all others. Clients still reach it. */
    PARTITION,
    /** Some links of a broker fail, or are slow. */
    BAD_LINK,
    /** A broker's wall clock is wrong by minutes to a year, while it runs or from its start. */
    CLOCK_JUMP,
    /** A broker dies and loses the writes that it has not synced. */
    POWER_CUT,
    /** Writes to a broker's disk fail. Later its machine restarts. */
    IO_ERRORS,
    /** Each write of a broker's disk takes a second. */
    SLOW_DISK,
    /** The disk of a secondary accepts no writes, and reports no error. */
    HANGING_DISK,
    /** A power cut of all brokers at once. */
    BLACKOUT,
    /** A broker starts from an earlier copy of its disk. */
    ROLLBACK,
    /** A broker is removed, and its emptied machine is added under a new id. */
    REPLACEMENT,
    /** A broker votes, loses power, and is asked by another candidate of the same term. */
    RIVAL_CANDIDATES;

    /** Whether it may be combined with another such fault on another broker. */
    boolean overlaps() {
        return switch (this) {
            case KILL, PAUSE, PARTITION, BAD_LINK, CLOCK_JUMP, POWER_CUT, IO_ERRORS -> true;
            case SLOW_DISK, HANGING_DISK, BLACKOUT, ROLLBACK, REPLACEMENT, RIVAL_CANDIDATES -> false;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
