package io.usher.node.wire;

import com.google.common.net.InetAddresses;
import io.usher.core.model.AddressRange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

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
            // The table keeps a former virtual IP, with the hardware address of the gateway that held it last.
            Map<String, String> before = arpTable();
            boolean isLeftOver = Collections.frequency(before.values(), before.getOrDefault(address, "")) > 1;
            return InetAddresses.forString(address).isReachable(PROBE_MILLIS)
                    || (!isLeftOver && arpTable().containsKey(address));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot check whether " + address + " is in use", e);
        }
    }

    /** Returns the hardware addresses that the kernel knows, by IP address. */
    private static Map<String, String> arpTable() throws IOException {
        List<String> lines = Files.exists(ARP_TABLE) ? Files.readAllLines(ARP_TABLE) : List.of();
        return lines.stream()
                .map(line -> line.split(" +", -1))
                .filter(fields -> fields[2].equals(RESOLVED))
                .collect(Collectors.toMap(fields -> fields[0], fields -> fields[3], (first, second) -> first));
    }
}
