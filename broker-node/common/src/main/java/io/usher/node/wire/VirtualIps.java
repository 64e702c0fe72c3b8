package io.usher.node.wire;

import com.google.common.net.InetAddresses;
import io.usher.core.model.AddressRange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Checks whether an address can be a virtual IP. */
public final class VirtualIps {
    private static final int PROBE_MILLIS = 1_200;
    private static final Path ARP_TABLE = Path.of("/proc/net/arp");
    private static final String RESOLVED = "0x2";

    private VirtualIps() {}

    /** Returns an IPv4 address, and throws for any other text. */
    public static String requireValid(String text) {
        if (!text.matches("[0-9.]+") || !InetAddresses.isInetAddress(text)) {
            throw new IllegalArgumentException("must be an IPv4 address without a prefix length, such as 10.0.0.100");
        }
        return text;
    }

    /** Whether an address is in a subnet, and is neither its network address nor its broadcast address. */
    public static boolean fits(String address, AddressRange subnet) {
        int number = InetAddresses.coerceToInteger(InetAddresses.forString(address));
        return subnet.contains(InetAddresses.fromInteger(number - 1).getHostAddress())
                && subnet.contains(InetAddresses.fromInteger(number + 1).getHostAddress());
    }

    /**
     * Whether a machine has the address. Blocks for about a second if none does. A machine whose firewall drops the
     * probe is found only in the same subnet, where it still answers the kernel's ARP request.
     */
    public static boolean isInUse(String address) {
        try {
            return InetAddresses.forString(address).isReachable(PROBE_MILLIS)
                    || (Files.exists(ARP_TABLE) && isResolved(address, Files.readAllLines(ARP_TABLE)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot check whether " + address + " is in use", e);
        }
    }

    private static boolean isResolved(String address, List<String> arpTable) {
        return arpTable.stream()
                .map(line -> line.split(" +", -1))
                .anyMatch(fields -> fields[0].equals(address) && fields[2].equals(RESOLVED));
    }
}
