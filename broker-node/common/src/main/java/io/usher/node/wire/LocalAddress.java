package io.usher.node.wire;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * An address at which other machines may reach this one.
 *
 * @param device name of its network interface
 */
public record LocalAddress(String device, InetAddress address) {
    private static final int ANY_PORT = 9;

    /** Returns those of the interfaces that are up, without loopback and link-local ones. */
    public static List<LocalAddress> all() throws SocketException {
        List<LocalAddress> found = new ArrayList<>();
        for (NetworkInterface device : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            if (device.isUp()) {
                device.inetAddresses()
                        .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                        .forEach(address -> found.add(new LocalAddress(device.getName(), address)));
            }
        }
        return found;
    }

    /** Returns the address from which this machine reaches a host; empty without a route. Sends nothing to it. */
    public static Optional<InetAddress> towards(String host) {
        for (InetSocketAddress target : HostNames.resolve(host, ANY_PORT)) {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(target);
                if (!socket.getLocalAddress().isAnyLocalAddress()) {
                    return Optional.of(socket.getLocalAddress());
                }
            } catch (IOException | UncheckedIOException e) {
                LoggerFactory.getLogger(LocalAddress.class).debug("no route to {}", target, e);
            }
        }
        return Optional.empty();
    }

    /** The address without the name of the interface, which other machines do not know. */
    public String text() {
        return address.getHostAddress().replaceFirst("%.*", "");
    }
}
