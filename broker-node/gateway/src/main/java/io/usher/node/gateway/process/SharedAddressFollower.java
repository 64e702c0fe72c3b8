package io.usher.node.gateway.process;

import io.usher.client.CallFailedException;
import io.usher.client.SiteClient;
import io.usher.node.gateway.portal.PortalTls;
import io.usher.node.process.DaemonThreads;
import io.usher.proto.v1.GetPortalIdentityRequest;
import io.usher.proto.v1.GetPortalIdentityResponse;
import io.usher.proto.v1.SharedAddressServiceGrpc;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a portal in step with the site's shared address. While no broker answers, everything stays as it is. */
final class SharedAddressFollower implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SharedAddressFollower.class);
    /** Several polls fit into the time after which {@code lib/virtual-ip} ranks the gateway lower. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final SiteClient client;
    private final Optional<PortalTls> tls;
    private final VirtualIp virtualIp;
    private final ScheduledExecutorService timer = DaemonThreads.timer("shared-address");
    private boolean isFailing;

    SharedAddressFollower(SiteClient client, Optional<PortalTls> tls, VirtualIp virtualIp) {
        this.client = client;
        this.tls = tls;
        this.virtualIp = virtualIp;
        var _ = timer.scheduleWithFixedDelay(this::poll, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void poll() {
        try {
            follow(client.call(
                    SharedAddressServiceGrpc.getGetPortalIdentityMethod(),
                    GetPortalIdentityRequest.newBuilder()
                            .setSupportsUnicast(true)
                            .build(),
                    TIMEOUT));
            isFailing = false;
        } catch (CallFailedException e) {
            // Logged once, since every call fails while the brokers are away.
            if (!isFailing) {
                LOG.info("cannot ask the site for its shared address: {}", e.getMessage());
            }
            isFailing = true;
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            LOG.warn("cannot serve at the site's shared address: {}", e.toString());
        }
    }

    /** The certificate comes first, so that no browser gets another one at the virtual IP. */
    private void follow(GetPortalIdentityResponse identity) throws IOException, GeneralSecurityException {
        if (tls.isPresent() && !identity.hasSharedAddress()) {
            tls.get().removeShared();
        } else if (tls.isPresent() && !identity.getKeyAndCertificates().isEmpty()) {
            tls.get().setShared(identity.getKeyAndCertificates());
        }
        virtualIp.follow(identity.getSharedAddress(), identity.getVrrpPeersList());
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
