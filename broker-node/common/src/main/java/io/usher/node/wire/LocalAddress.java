package io.usher.node.wire;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * An address at which other machines may reach this one.
 *
 * @param device name of its network interface
 */
public record LocalAddress(String device, InetAddress address) {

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

    /** The address without the name of the interface, which other machines do not know. */
    public String text() {
        return address.getHostAddress().replaceFirst("%.*", "");
    }
}
