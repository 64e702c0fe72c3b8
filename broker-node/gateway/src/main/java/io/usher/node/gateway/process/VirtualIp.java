package io.usher.node.gateway.process;

import com.google.common.base.Stopwatch;
import com.google.common.net.InetAddresses;
import com.google.protobuf.util.Durations;
import io.usher.core.model.gateway.GatewayProfile;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.node.files.AtomicFile;
import io.usher.node.wire.Subnet;
import io.usher.proto.v1.SharedAddress;
import io.usher.proto.v1.VirtualIpStatus;
import io.usher.proto.v1.VirtualIpStatus.State;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This gateway's part in the site's virtual IP. A gateway may not change the network, so it leaves a request in its
 * runtime directory for {@code usher-virtual-ip.service}, which runs keepalived. Thread-safe.
 */
final class VirtualIp {
    private static final Logger LOG = LoggerFactory.getLogger(VirtualIp.class);

    private final Optional<Path> directory;
    private final boolean listensEverywhere;
    private Optional<InetAddress> address = Optional.empty();
    private String device = "";
    private final Stopwatch held = Stopwatch.createUnstarted();

    /** @param directory the runtime directory; empty if systemd does not run the gateway */
    VirtualIp(Optional<Path> directory, boolean listensEverywhere) {
        this.directory = directory;
        this.listensEverywhere = listensEverywhere;
    }

    /** Takes part in the address that the brokers have just named, or in none. The request's age ranks the gateway. */
    synchronized void follow(SharedAddress wanted, List<String> peers) throws IOException {
        Optional<Subnet> subnet = wanted.hasVirtualIp()
                ? subnets().stream()
                        .filter(own -> own.range().contains(wanted.getVirtualIp()))
                        .findFirst()
                : Optional.empty();
        address = subnet.map(own -> InetAddresses.forString(wanted.getVirtualIp()));
        device = subnet.map(Subnet::device).orElse("");
        if (directory.isEmpty()) {
            return;
        }
        Path request = directory.get().resolve("virtual-ip");
        Optional<String> text = subnet.flatMap(own -> request(wanted, own, peers));
        if (text.isPresent()) {
            write(request, text.get());
        } else {
            Files.deleteIfExists(request);
        }
    }

    /** Empty until the brokers have this gateway's address: the holder would not send to it, so it would take over. */
    static Optional<String> request(SharedAddress wanted, Subnet own, List<String> peers) {
        String group = wanted.getVirtualIp() + " " + wanted.getRouterId() + " " + own.device();
        // An upgraded site keeps multicast until it reaches feature level 7, when all gateways switch together.
        if (!wanted.getUnicast()) {
            return Optional.of(group + "\n");
        }
        List<String> others =
                peers.stream().filter(peer -> !peer.equals(own.ownAddress())).toList();
        return Optional.of(group + " " + own.ownAddress() + "\n" + String.join(" ", others) + "\n")
                .filter(text -> peers.contains(own.ownAddress()));
    }

    private static void write(Path file, String text) throws IOException {
        AtomicFile.replace(file, next -> {
            Files.writeString(next, text);
            Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-r--r--"));
        });
    }

    private List<Subnet> subnets() throws SocketException {
        return listensEverywhere ? Subnet.all() : List.of();
    }

    synchronized State state() {
        boolean holds = address.filter(VirtualIp::isLocal).isPresent();
        if (holds && !held.isRunning()) {
            LOG.info("took over the virtual IP");
            held.start();
        } else if (!holds && held.isRunning()) {
            LOG.info("gave up the virtual IP");
            held.reset();
        }
        if (address.isEmpty()) {
            return State.STATE_NONE;
        }
        if (holds) {
            return State.STATE_HOLDER;
        }
        boolean isRunning = !keepalived("vrrp.pid").isEmpty();
        return isRunning && fault().isEmpty() ? State.STATE_STANDBY : State.STATE_FAILED;
    }

    /** keepalived goes on running while it cannot use the interface. */
    synchronized Optional<Condition> fault() {
        if (address.isEmpty() || !keepalived("state").equals("FAULT")) {
            return Optional.empty();
        }
        return Optional.of(ConditionType.KEEPALIVED.of(new Problem(
                "cannot take the virtual IP: keepalived is in state FAULT on " + device,
                "check the link of that interface, or see 'journalctl -u usher-virtual-ip'")));
    }

    /** Reads a file of the service that runs keepalived; empty if there is none. */
    private String keepalived(String name) {
        if (directory.isEmpty()) {
            return "";
        }
        try {
            return Files.readString(
                            directory.get().resolveSibling("usher-virtual-ip").resolve(name))
                    .strip();
        } catch (IOException e) {
            LOG.debug("cannot read keepalived's {}: {}", name, e.toString());
            return "";
        }
    }

    private static boolean isLocal(InetAddress address) {
        try {
            return NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            LOG.warn("cannot look for the virtual IP on this machine: {}", e.getMessage());
            return false;
        }
    }

    synchronized VirtualIpStatus status() {
        VirtualIpStatus.Builder status = VirtualIpStatus.newBuilder().setState(state());
        try {
            subnets().stream().limit(GatewayProfile.MAX_ADDRESSES).forEach(own -> {
                status.addAddresses(own.ownAddress());
                if (!status.getSubnetsList().contains(own.range().value())) {
                    status.addSubnets(own.range().value());
                }
            });
        } catch (SocketException e) {
            LOG.warn("cannot list the subnets of this machine: {}", e.getMessage());
        }
        return status.setHeld(Durations.fromMillis(held.elapsed().toMillis())).build();
    }
}
