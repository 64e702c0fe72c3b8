package io.usher.node.agent;

import io.usher.client.BrokerList;
import io.usher.core.model.host.HostId;
import io.usher.node.wire.BrokerConnections;
import io.usher.node.wire.KnownBrokersFile;
import io.usher.proto.v1.BrokerEndpoint;
import io.usher.proto.v1.ConnectResponse.Brokers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * Chooses the broker that an agent connects to next: those of its configuration, then those that a broker announced,
 * and so on from the beginning. Agents of many hosts begin with different ones. Not thread-safe.
 */
final class BrokerChoice {
    private final int spread;
    private final int configuredCount;
    private final BrokerList brokers;
    private final KnownBrokersFile memory;
    private int next;

    /**
     * Creates a choice among configured brokers.
     *
     * @param configured their addresses, at least one
     * @param usable whether the agent may connect to an announced address
     * @param memory has the brokers that were announced before the agent was restarted
     */
    BrokerChoice(HostId host, List<String> configured, Predicate<String> usable, KnownBrokersFile memory) {
        this.spread = host.value().hashCode();
        this.configuredCount = configured.size();
        this.brokers = new BrokerList(spread(configured), memory.recall(), usable);
        this.memory = memory;
    }

    static BrokerChoice of(AgentSettings settings, BrokerConnections connections) {
        return new BrokerChoice(
                settings.host().id(),
                settings.brokers(),
                connections::mayReach,
                new KnownBrokersFile(settings.brokerMemory()));
    }

    /** Makes an address the next one to try, if it is known. */
    void prefer(String broker) {
        next = Math.max(0, brokers.all().indexOf(broker));
    }

    /** Returns the address to try now. */
    String next() {
        List<String> all = brokers.all();
        int place = next < all.size() ? next : 0;
        next = place + 1;
        return all.get(place);
    }

    /**
     * Records that the broker of the latest address has accepted the agent. If it fails, those of the configuration
     * come first.
     */
    void succeeded() {
        if (next > configuredCount) {
            next = 0;
        }
    }

    /** Replaces the announced brokers by those that a broker announces now. */
    void learn(Brokers announced) {
        List<BrokerEndpoint> endpoints = spread(announced.getBrokersList()).stream()
                .map(broker -> BrokerEndpoint.newBuilder()
                        .setApiAddress(broker.getApiAddress())
                        .addAllAlternateAddresses(broker.getAlternateAddressesList())
                        .build())
                .toList();
        if (brokers.update(endpoints)) {
            memory.keep(brokers.discovered());
        }
    }

    private <T> List<T> spread(List<T> all) {
        List<T> turned = new ArrayList<>(all);
        Collections.rotate(turned, all.isEmpty() ? 0 : -Math.floorMod(spread, all.size()));
        return turned;
    }
}
