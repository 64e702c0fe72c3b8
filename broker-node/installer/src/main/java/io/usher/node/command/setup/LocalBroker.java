package io.usher.node.command.setup;

import io.usher.client.CallFailedException;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.client.CallSettings;
import io.usher.node.cli.option.BrokerChannels;
import io.usher.node.config.Address;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.GetBrokerStatusRequest;
import io.usher.proto.v1.GetClusterStatusRequest;
import io.usher.proto.v1.GetClusterStatusResponse;
import io.usher.proto.v1.GetSiteRequest;
import io.usher.proto.v1.SharedAddress;
import io.usher.proto.v1.SiteServiceGrpc;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The broker of this machine as root reaches it, without a certificate. */
public record LocalBroker(MachineFolders folders) {
    /** Generous, because a site that has just started on a busy machine is slow. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Opens its API; to be closed by the caller. */
    public BrokerClient connect() {
        return new BrokerClient(
                BrokerChannels.plain(),
                new CallSettings(List.of(Address.of(folders.brokerSocket())), TIMEOUT, Optional.empty(), PAUSE));
    }

    /** Returns the address that the gateways of its site share. */
    Optional<SharedAddress> sharedAddress() {
        try (BrokerClient broker = connect()) {
            GetClusterStatusResponse status = broker.call(
                    ClusterServiceGrpc.getGetClusterStatusMethod(), GetClusterStatusRequest.getDefaultInstance());
            return status.hasSharedAddress() ? Optional.of(status.getSharedAddress()) : Optional.empty();
        }
    }

    /** The same as {@link #missing} for a first broker, which creates the site shortly after it has elected itself. */
    Optional<String> missingForNewSite() {
        return missing().or(() -> {
            try (BrokerClient broker = connect()) {
                var _ = broker.call(SiteServiceGrpc.getGetSiteMethod(), GetSiteRequest.getDefaultInstance());
                return Optional.empty();
            } catch (CallFailedException e) {
                return Optional.of("the broker has not created the site yet: " + e.getMessage());
            }
        });
    }

    /** What it lacks for a vote in its site; empty when it has one and follows a primary, or is the primary. */
    public Optional<String> missing() {
        if (!Files.exists(folders.brokerSocket())) {
            return Optional.of("the broker does not listen yet");
        }
        try (BrokerClient broker = connect()) {
            BrokerStatus status = broker.call(
                            ClusterServiceGrpc.getGetBrokerStatusMethod(), GetBrokerStatusRequest.getDefaultInstance())
                    .getStatus();
            boolean hasVote = status.getRole() == BrokerStatus.Role.ROLE_PRIMARY
                    || status.getRole() == BrokerStatus.Role.ROLE_SECONDARY;
            return hasVote && !status.getPrimary().isEmpty()
                    ? Optional.empty()
                    : Optional.of("the broker is not a voting member yet");
        } catch (CallFailedException e) {
            return Optional.of("the broker does not answer yet");
        }
    }
}
