package io.usher.node.gateway.process;

import io.usher.client.SiteClient;
import io.usher.node.config.Address;
import io.usher.node.process.DaemonThreads;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.SessionServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a gateway back to the broker on its own machine, after that broker started later or restarted. A gateway that
 * stayed with another one would need over a second to notice that machine's failure, just when it takes its users over.
 */
final class OwnBroker implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Fails at a broker that is disabled, or has not caught up. */
    private static final ListSessionsRequest READ =
            ListSessionsRequest.newBuilder().setUser("health-check").build();

    private static final Logger LOG = LoggerFactory.getLogger(OwnBroker.class);

    private final SiteClient client;
    private final Address broker;
    private final ScheduledExecutorService timer = DaemonThreads.timer("own-broker");

    /** @param broker the first configured one, which is on this machine if any is */
    OwnBroker(SiteClient client, Address broker) {
        this.client = client;
        this.broker = broker;
    }

    void start() {
        var _ = timer.scheduleWithFixedDelay(this::check, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    void check() {
        if (client.preferredBroker().equals(broker.toString())) {
            return;
        }
        try {
            InetAddress address = InetAddress.getByName(broker.host());
            boolean isOwn = address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
            if (isOwn
                    && client.preferIfItServes(
                                    broker.toString(), SessionServiceGrpc.getListSessionsMethod(), READ, INTERVAL)
                            .join()) {
                LOG.info("using the broker on this machine again: broker={}", broker);
            }
        } catch (IOException e) {
            LOG.debug("cannot tell whether broker={} is on this machine", broker, e);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
