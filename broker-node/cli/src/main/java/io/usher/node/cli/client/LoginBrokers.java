package io.usher.node.cli.client;

import io.usher.client.CallFailedException;
import io.usher.node.config.Address;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.ListEndpointsRequest;
import io.usher.proto.v1.ReadConsistency;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Keeps the brokers of a login up to date, so that a dead broker delays one command and not every command, and the
 * login outlives the brokers that it began with. On the same occasions the login follows a rotation of the site's CA.
 */
public final class LoginBrokers {
    private static final Duration BETWEEN_QUESTIONS = Duration.ofMinutes(1);
    private static final Duration ANSWER = Duration.ofSeconds(2);

    /** Limit on addresses that the site does not list, such as a load balancer's: each shortens an attempt. */
    private static final int MAX_OTHERS = 3;

    private LoginBrokers() {}

    /** Runs after a command has done its work, so a failure is only logged. */
    public static void update(SavedLogin login, BrokerClient broker, Instant now) {
        if (broker.answered().isEmpty()) {
            return;
        }
        int passedOver = login.servers().indexOf(broker.answered().get());
        try {
            if (passedOver > 0 || now.isAfter(login.serversSaved().plus(BETWEEN_QUESTIONS))) {
                login.saveServers(inOrder(login.servers(), passedOver, endpoints(broker)));
                login.followRotation(broker);
            }
        } catch (IOException | CallFailedException | IllegalArgumentException e) {
            LoggerFactory.getLogger(LoginBrokers.class)
                    .warn("cannot update the saved list of brokers: {}", e.toString());
        }
    }

    /** A stale read, so that commands do not wait for it while the site has no quorum. */
    private static List<Address> endpoints(BrokerClient broker) {
        ListEndpointsRequest request = ListEndpointsRequest.newBuilder()
                .setConsistency(ReadConsistency.READ_CONSISTENCY_STALE)
                .build();
        return broker.call(BrokerServiceGrpc.getListEndpointsMethod(), request, ANSWER).getEndpointsList().stream()
                .map(endpoint -> Address.parse(endpoint.getApiAddress()))
                .toList();
    }

    /**
     * Orders the brokers: the one that answered, untried ones, new ones, and last those that failed.
     *
     * @param passedOver how many of the known ones were passed over
     */
    static List<Address> inOrder(List<Address> known, int passedOver, List<Address> ofSite) {
        List<Address> all = Stream.of(
                        known.subList(passedOver, known.size()),
                        ofSite.stream().filter(named -> !known.contains(named)).toList(),
                        known.subList(0, passedOver))
                .flatMap(List::stream)
                .toList();
        List<Address> others = all.stream()
                .filter(address -> !ofSite.contains(address))
                .limit(MAX_OTHERS)
                .toList();
        return all.stream()
                .filter(address -> ofSite.contains(address) || others.contains(address))
                .toList();
    }
}
