package io.usher.node.primary;

import io.usher.core.command.RefusalReason;
import io.usher.core.model.LogTime;
import java.time.Duration;

/** The primary's answer to a ping. */
public sealed interface PingAnswer {

    /**
     * The lease goes on.
     *
     * @param time log time of the answer
     * @param hostLease how long the host may let users in, counted from when the ping was sent
     */
    record Renewed(LogTime time, Duration hostLease) implements PingAnswer {}

    /**
     * The host has no lease and has to register.
     *
     * @param reason HOST_NOT_FOUND, HOST_IS_LOST or STALE_INCARNATION
     */
    record RegisterAgain(RefusalReason reason) implements PingAnswer {}

    /**
     * The answer to a query whether a host's agent is alive.
     *
     * @param time for which the agent has certainly been silent
     */
    record SilentFor(Duration time) implements PingAnswer {}
}
