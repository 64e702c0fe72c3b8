package io.usher.node.wire;

import com.google.common.net.InetAddresses;
import io.usher.core.model.AddressRange;
import java.net.Inet4Address;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;

/**
 * An IPv4 subnet to which this machine is attached.
 *
 * @param device name of its network interface
 * @param ownAddress this machine's address in it
 */
public record Subnet(String device, AddressRange range, String ownAddress) {
    /** A longer prefix leaves no room for a second gateway and an address to share. */
    private static final int MAX_PREFIX = 29;

    /** Returns those of all interfaces, also while their link is down. */
    public static List<Subnet> all() throws SocketException {
        return NetworkInterface.networkInterfaces()
                .flatMap(device -> device.getInterfaceAddresses().stream()
                        .filter(own -> own.getAddress() instanceof Inet4Address
                                && !own.getAddress().isLoopbackAddress()
                                && own.getNetworkPrefixLength() <= MAX_PREFIX)
                        .map(own -> new Subnet(
                                device.getName(), range(own), own.getAddress().getHostAddress())))
                .toList();
    }

    /** Whether a machine in it can have this address. */
    public boolean fits(String address) {
        return VirtualIps.fits(address, range);
    }

    @Override
    public String toString() {
        return range + " on " + device;
    }

    private static AddressRange range(InterfaceAddress own) {
        int prefix = own.getNetworkPrefixLength();
        int network = (int) (InetAddresses.coerceToInteger(own.getAddress()) & (-1L << (Integer.SIZE - prefix)));
        return new AddressRange(InetAddresses.fromInteger(network).getHostAddress() + "/" + prefix);
    }
}
