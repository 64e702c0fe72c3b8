package io.usher.node.cli.client;

import io.usher.node.config.Address;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How calls are made.
 *
 * @param servers brokers to ask, in this order; at least one
 * @param timeout longest time for a call with all its attempts
 * @param requestId request id for mutations; a new random one for each when empty
 * @param pause shortest time between two rounds through the servers
 * @param isDryRun whether mutations are dry runs: brokers answer as if they had done them, and change nothing
 */
public record CallSettings(
        List<Address> servers, Duration timeout, Optional<String> requestId, Duration pause, boolean isDryRun) {
    public CallSettings {
        servers = List.copyOf(servers);
        if (servers.isEmpty() || timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException(
                    "expected a server and a positive timeout, found " + servers + " and " + timeout);
        }
    }

    /** For mutations that are carried out. */
    public CallSettings(List<Address> servers, Duration timeout, Optional<String> requestId, Duration pause) {
        this(servers, timeout, requestId, pause, false);
    }

    /** Returns these settings for dry runs. */
    CallSettings asDryRun() {
        return new CallSettings(servers, timeout, requestId, pause, true);
    }

    /** The same, for one server only. */
    CallSettings only(Address server) {
        return new CallSettings(List.of(server), timeout, requestId, pause, isDryRun);
    }
}
