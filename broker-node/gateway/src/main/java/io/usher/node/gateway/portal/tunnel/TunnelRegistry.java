package io.usher.node.gateway.portal.tunnel;

import com.google.common.util.concurrent.RateLimiter;
import io.usher.node.rdp.WaitingClients;
import java.net.InetAddress;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the tunnels of a gateway share: the count of those that have not authenticated, and reports. Thread-safe. */
final class TunnelRegistry {
    private static final Logger LOG = LoggerFactory.getLogger(TunnelRegistry.class);

    private final TunnelMetrics metrics;
    private final Semaphore pending;
    private final WaitingClients pendingByAddress;

    /** Anyone can cause these lines. */
    private final RateLimiter lines = RateLimiter.create(5);

    TunnelRegistry(TunnelLimits limits, TunnelMetrics metrics) {
        this.metrics = metrics;
        this.pending = new Semaphore(limits.pending());
        this.pendingByAddress = new WaitingClients(limits.pendingPerAddress(), limits.burst());
    }

    TunnelMetrics metrics() {
        return metrics;
    }

    /** Counts a new tunnel, unless too many are pending. If it returns true, {@link #leavePending} has to follow. */
    boolean enterPending(InetAddress client) {
        if (!pendingByAddress.enter(client)) {
            return false;
        }
        if (!pending.tryAcquire()) {
            pendingByAddress.left(client);
            return false;
        }
        metrics.pending().inc();
        return true;
    }

    void leavePending(InetAddress client) {
        pending.release();
        pendingByAddress.left(client);
        metrics.pending().dec();
    }

    void failed(InetAddress client, TunnelFailure failure, String detail) {
        metrics.failed(failure);
        if (lines.tryAcquire()) {
            LOG.info("tunnel failed client={} reason={}: {}", client.getHostAddress(), failure.label(), detail);
        }
    }
}
