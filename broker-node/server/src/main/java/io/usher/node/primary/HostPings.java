package io.usher.node.primary;

import io.usher.node.replication.Deadline;
import java.util.concurrent.CompletionStage;

/**
 * Receives the pings of agents. Works on every broker: a secondary forwards them to the primary, which alone keeps
 * leases and loads. Thread-safe.
 */
public interface HostPings {

    /**
     * Renews the lease of a host and records its load.
     *
     * @return completes once the primary has made sure, after the ping arrived, that it still leads; exceptionally with
     *     {@link io.usher.node.replication.ReplicationException}
     */
    CompletionStage<PingAnswer> ping(HostPing ping, Deadline deadline);
}
