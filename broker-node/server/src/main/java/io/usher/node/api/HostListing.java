package io.usher.node.api;

import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostState;
import io.usher.core.model.host.Load;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.PowerState;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.counts.HostCounts;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.HostMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.PowerMapping;
import io.usher.proto.v1.Host.State;
import io.usher.proto.v1.ListHostsRequest;
import io.usher.proto.v1.ListHostsRequest.Order;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Which hosts a request lists, and in which order. */
record HostListing(ListHostsRequest request, Optional<PoolId> pool, Optional<PowerState> power) {

    /** Larger than any sort value. All ranks from this to three times this have the same number of digits. */
    private static final int RANKS = 100_000_000;

    /**
     * One page.
     *
     * @param total hosts on all pages; counted only for a request with an order, which looks at all of them anyway
     */
    record Found(Listing<HostCounts> listing, OptionalInt total) {}

    static HostListing of(ListHostsRequest request) {
        FieldChecks checks = new FieldChecks();
        Supplier<Optional<PoolId>> pool = checks.check("pool", () -> Names.optional(request.getPool(), Names::pool));
        Supplier<Optional<PowerState>> power =
                checks.check("power_state", () -> PowerMapping.state(request.getPowerState()));
        if (request.getState() == State.UNRECOGNIZED) {
            checks.violate("state", "must be a known state, found " + request.getStateValue());
        }
        if (request.getOrder() == Order.UNRECOGNIZED) {
            checks.violate("order", "must be a known order, found " + request.getOrderValue());
        }
        return checks.result(() -> new HostListing(request, pool.get(), power.get()));
    }

    /** Tokens pass between brokers during an upgrade, so the filters keep their form. */
    Page page() {
        List<String> filters =
                new ArrayList<>(List.of(request.getPool(), request.getState().name()));
        if (!request.getIdContains().isEmpty() || request.getClosedOnly() || isOrdered()) {
            filters.add(request.getIdContains());
            filters.add(request.getClosedOnly() + " " + request.getOrder() + " " + request.getLowestFirst());
        }
        power.map(PowerState::name).ifPresent(filters::add);
        return Page.of(request.getPageSize(), request.getPageToken(), "ListHosts", filters.toArray(String[]::new));
    }

    Found query(BrokerView view, Page page) {
        Collection<Host> hosts = pool.isPresent() ? view.hostsOf(pool.get()) : view.hosts();
        if (!isOrdered()) {
            return new Found(
                    Listing.of(page, hosts, host -> host.id().value(), wanted()).map(host -> HostCounts.of(host, view)),
                    OptionalInt.empty());
        }
        SortedMap<String, Host> sorted = new TreeMap<>();
        hosts.stream().filter(wanted()).forEach(host -> sorted.put(key(host, view), host));
        return new Found(
                Listing.of(page, sorted.entrySet(), Map.Entry::getKey, entry -> true)
                        .map(entry -> HostCounts.of(entry.getValue(), view)),
                OptionalInt.of(sorted.size()));
    }

    private boolean isOrdered() {
        return request.getOrder() != Order.ORDER_UNSPECIFIED;
    }

    private Predicate<Host> wanted() {
        String part = request.getIdContains().toLowerCase(Locale.ROOT);
        return host -> (request.getState() == State.STATE_UNSPECIFIED || request.getState() == HostMapping.state(host))
                && (power.isEmpty() || power.equals(host.power().map(HostPower::state)))
                && (!request.getClosedOnly() || isClosed(host))
                && host.id().value().contains(part);
    }

    /** Text whose order is that of the list. */
    private String key(Host host, BrokerView view) {
        int value = value(host, view);
        return (2 * RANKS + (request.getLowestFirst() ? value : -value)) + " "
                + host.id().value();
    }

    private int value(Host host, BrokerView view) {
        boolean isUp = host.status().state() == HostState.UP;
        Load load = host.status().load();
        return switch (request.getOrder()) {
            case ORDER_TROUBLE -> trouble(host);
            case ORDER_SESSIONS -> view.seats(host.id()).taken();
            case ORDER_CPU -> isUp ? load.cpuPermille() : 0;
            case ORDER_MEMORY ->
                isUp && load.memoryTotalBytes() > 0
                        ? (int) Math.min(1000, load.memoryUsedBytes() * 1000 / load.memoryTotalBytes())
                        : 0;
            case ORDER_NAME, ORDER_UNSPECIFIED, UNRECOGNIZED -> 0;
        };
    }

    private static int trouble(Host host) {
        if (host.isLost() || host.powerState() == PowerState.FAILED || (host.isReady() && !host.isHealthy())) {
            return 3;
        }
        if (host.status().failures().failedLogons() > 0
                || !host.health().logons().failedUsers().isEmpty()) {
            return 2;
        }
        return isClosed(host) ? 1 : 0;
    }

    private static boolean isClosed(Host host) {
        return host.settings().logonControl() != LogonControl.ENABLED;
    }
}
