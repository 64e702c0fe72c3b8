package io.usher.client;

import io.usher.proto.v1.BrokerEndpoint;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The addresses of a site's brokers: the configured ones, then those that the site announced. With it a program
 * outlives the brokers in its configuration. {@link ClientBuilder#discoverBrokers()} keeps such a list up to date. It
 * is public for programs that choose a broker themselves. Thread-safe.
 */
public final class BrokerList {
    /** More addresses than the largest site has, alternate ones included. */
    public static final int MAX_DISCOVERED = 64;

    private final List<String> configured;
    private final Predicate<String> usable;
    private volatile List<String> discovered;

    /**
     * Creates a list.
     *
     * @param configured addresses that always stay in the list, each as {@code host:port}
     * @param remembered what {@link #discovered()} returned in an earlier run of the program
     * @param usable whether the program may connect to an address that is not configured
     */
    public BrokerList(List<String> configured, List<String> remembered, Predicate<String> usable) {
        this.configured = List.copyOf(configured);
        this.usable = usable;
        this.discovered = additional(remembered.stream());
    }

    /** Returns all addresses, the configured ones first. */
    public List<String> all() {
        List<String> others = discovered;
        return others.isEmpty()
                ? configured
                : Stream.concat(configured.stream(), others.stream()).toList();
    }

    /** Returns the addresses that are not configured. */
    public List<String> discovered() {
        return discovered;
    }

    /**
     * Replaces the discovered addresses with those of these brokers. Alternate addresses come last.
     *
     * @return whether the list changed
     */
    public synchronized boolean update(List<BrokerEndpoint> brokers) {
        List<String> before = discovered;
        discovered = additional(Stream.concat(
                brokers.stream().map(BrokerEndpoint::getApiAddress),
                brokers.stream().flatMap(broker -> broker.getAlternateAddressesList().stream())));
        return !discovered.equals(before);
    }

    private List<String> additional(Stream<String> addresses) {
        return addresses
                .distinct()
                .filter(address -> !configured.contains(address) && usable.test(address))
                .limit(MAX_DISCOVERED)
                .toList();
    }
}
