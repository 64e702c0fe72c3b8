package io.usher.node.api.gateway;

import io.usher.core.model.AddressRange;
import io.usher.core.model.LogTime;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.gateway.SharedAddress;
import io.usher.core.model.gateway.VirtualIpState;
import io.usher.core.state.BrokerView;
import io.usher.node.api.mapping.Names;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who holds the shared address, according to the gateways' latest reports.
 *
 * @param portals the gateways that are up and have a portal
 * @param peers the addresses of all gateways in the subnet of the virtual IP, also of those that are down
 */
public record SharedAddressStatus(Optional<SharedAddress> address, List<Gateway> portals, List<String> peers) {
    /** A gateway notices and reports a move with some delay, so a shorter overlap is not a conflict. */
    private static final Duration TOLERATED_OVERLAP = Duration.ofSeconds(3);

    public SharedAddressStatus {
        portals = List.copyOf(portals);
        peers = List.copyOf(peers);
    }

    public static SharedAddressStatus of(BrokerView view) {
        return new SharedAddressStatus(
                view.sharedAddress(),
                view.gateways().all().stream()
                        .filter(gateway ->
                                gateway.isUp() && gateway.profile().virtualIp().isPresent())
                        .toList(),
                view.sharedAddress().filter(SharedAddress::unicast).stream()
                        .flatMap(shared -> view.gateways().all().stream()
                                .flatMap(gateway -> gateway.profile().virtualIp().stream())
                                .flatMap(status -> status.addressBeside(shared.host()).stream()))
                        .sorted()
                        .distinct()
                        .toList());
    }

    /** Returns the subnets in which a gateway could hold a virtual IP. */
    List<AddressRange> subnets() {
        return portals.stream()
                .flatMap(gateway -> gateway.profile().virtualIp().orElseThrow().subnets().stream())
                .distinct()
                .toList();
    }

    /** A holder that fails counts as up for a while. It is left out unless it has reported since another took over. */
    private List<Gateway> holders() {
        List<Gateway> claiming = inState(VirtualIpState.HOLDER);
        return claiming.stream()
                .filter(one -> claiming.stream().noneMatch(other -> hasReplaced(other, one)))
                .toList();
    }

    private static boolean hasReplaced(Gateway later, Gateway earlier) {
        return holderSince(later).isAfter(holderSince(earlier))
                && holderSince(later).plus(TOLERATED_OVERLAP).isAfter(earlier.reported());
    }

    private static LogTime holderSince(Gateway gateway) {
        Duration held = gateway.profile().virtualIp().orElseThrow().held();
        return new LogTime(Math.max(0, gateway.reported().epochMillis() - held.toMillis()));
    }

    private List<Gateway> inState(VirtualIpState state) {
        return portals.stream()
                .filter(gateway -> gateway.profile().virtualIpState() == state)
                .toList();
    }

    public Optional<io.usher.proto.v1.SharedAddress> toProto() {
        return address.map(present -> {
            var shown = io.usher.proto.v1.SharedAddress.newBuilder();
            if (!present.isVirtualIp()) {
                return shown.setLoadBalancer(present.host()).build();
            }
            holders().forEach(gateway -> shown.addHolders(Names.of(gateway.id())));
            inState(VirtualIpState.STANDBY).forEach(gateway -> shown.addStandbys(Names.of(gateway.id())));
            return shown.setVirtualIp(present.host())
                    .setRouterId(present.routerId())
                    .setUnicast(present.unicast())
                    .build();
        });
    }

    public List<Condition> conditions() {
        if (address.isEmpty() && portals.size() > 1) {
            return List.of(ConditionType.REDUNDANCY.of(new Problem(
                    "the " + portals.size() + " portals share no address, so users are cut off when theirs fails",
                    "set one with 'usher site set-address'")));
        }
        return address.filter(SharedAddress::isVirtualIp)
                .map(present -> conditions("the virtual IP " + present.host()))
                .orElse(List.of());
    }

    private List<Condition> conditions(String virtualIp) {
        List<Condition> found = new ArrayList<>();
        for (Gateway gateway : inState(VirtualIpState.FAILED)) {
            found.add(ConditionType.KEEPALIVED.of(
                    Names.of(gateway.id()),
                    new Problem(
                            "gateway " + gateway.id() + " cannot take " + virtualIp + ": keepalived is not running",
                            "install it there, or see 'journalctl -u usher-virtual-ip'")));
        }
        List<Gateway> holders = holders();
        List<Gateway> standbys = inState(VirtualIpState.STANDBY);
        List<Gateway> outside = inState(VirtualIpState.NONE);
        if (holders.isEmpty()) {
            found.add(ConditionType.VIRTUAL_IP_UNAVAILABLE.of(new Problem(
                    "no gateway holds " + virtualIp,
                    "start one in its subnet, or change it with 'usher site set-address'")));
        } else if (holders.size() > 1) {
            found.add(ConditionType.VIRTUAL_IP_UNAVAILABLE.of(new Problem(
                    virtualIp + " is held by several gateways (" + ids(holders) + ")",
                    "allow VRRP (IP protocol 112) between them, or use a load balancer")));
        } else if (standbys.isEmpty() && !outside.isEmpty()) {
            found.add(ConditionType.REDUNDANCY.of(new Problem(
                    "no gateway can take over " + virtualIp + ": the other portals (" + ids(outside)
                            + ") are in another subnet, or listen on one address only",
                    "use a load balancer")));
        }
        long ports = Stream.concat(holders.stream(), standbys.stream())
                .map(SharedAddressStatus::port)
                .distinct()
                .count();
        if (ports > 1) {
            found.add(ConditionType.REDUNDANCY.of(new Problem(
                    "the portals at " + virtualIp + " have different ports", "give them the same portal.listen")));
        }
        return found;
    }

    private static String port(Gateway gateway) {
        return gateway.profile().portalAddress().replaceFirst(".*:", "");
    }

    private static String ids(List<Gateway> gateways) {
        return gateways.stream().map(gateway -> gateway.id().toString()).collect(Collectors.joining(", "));
    }
}
