package io.usher.it.simulation;

import io.usher.core.model.health.LogonOutcome;
import java.util.OptionalInt;

/** Assigns users to hosts during an {@link Outage}, and learns how each attempt ends. Hosts are numbered from 0. */
interface Balancer {

    /** Returns the host for this attempt; empty if there is none. */
    OptionalInt place(Logon logon);

    void ended(Logon logon, int host, LogonOutcome outcome, long nowMillis);

    /** The agent of a host has found that xrdp is down. */
    default void checkFailed(int host, long nowMillis) {}

    /** Called once a second. */
    default void tick(long nowMillis) {}
}
