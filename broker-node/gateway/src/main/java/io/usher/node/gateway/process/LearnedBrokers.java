package io.usher.node.gateway.process;

import io.usher.client.BrokerList;
import io.usher.node.config.Address;
import io.usher.node.config.ClientTls;
import io.usher.node.enrollment.RotationFollower;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.process.DaemonThreads;
import io.usher.node.wire.BrokerSecurity;
import io.usher.node.wire.KnownBrokersFile;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.ListEndpointsRequest;
import io.usher.proto.v1.ListEndpointsResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves the site's brokers, so that a gateway starts and renews its certificate when the configured ones are gone. */
final class LearnedBrokers {
    private static final Duration PAUSE = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(LearnedBrokers.class);

    private final KnownBrokersFile file;
    private final BrokerList brokers;

    LearnedBrokers(List<Address> configured, Optional<ClientTls> tls) {
        file = tls.filter(ClientTls::isRenewed)
                .map(files -> files.authorities().toAbsolutePath().getParent())
                .map(directory -> KnownBrokersFile.in(new TlsDirectory(directory)))
                .orElse(KnownBrokersFile.NONE);
        brokers = new BrokerList(
                configured.stream().map(Address::toString).toList(),
                file.recall(),
                BrokerSecurity.of(tls, Optional.empty())::mayReach);
    }

    /** The configured brokers, then the saved ones. */
    List<String> all() {
        return brokers.all();
    }

    /** Follows the site for as long as the process lives. */
    void repeat(RotationFollower.Site site) {
        var _ = DaemonThreads.timer("known-brokers")
                .scheduleWithFixedDelay(() -> update(site), 0, PAUSE.toSeconds(), TimeUnit.SECONDS);
    }

    void update(RotationFollower.Site site) {
        try {
            ListEndpointsResponse listed = site.call(
                    BrokerServiceGrpc.getListEndpointsMethod(),
                    ListEndpointsRequest.getDefaultInstance(),
                    RotationFollower.TIME);
            if (brokers.update(listed.getEndpointsList())) {
                file.keep(brokers.discovered());
            }
        } catch (RuntimeException e) {
            // The gateway reports by itself that it has no broker.
            LOG.debug("cannot list the brokers", e);
        }
    }
}
