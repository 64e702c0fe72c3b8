package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.config.Address;
import io.usher.node.wire.HostNames;
import io.usher.node.wire.LocalAddress;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Detects the id and address of this machine. */
final class OwnAddress {
    /** Reserved for documentation (RFC 5737), so the route to it is the default route. */
    private static final String OUTSIDE = "192.0.2.1";

    /** What machines are called that have no name yet. */
    private static final Set<String> NAMELESS = Set.of("localhost", "none");

    private static final int ANY_PORT = 9;
    private static final int LONGEST_ID = 63;

    private OwnAddress() {}

    /** The address from which this machine reaches most others; without a default route, its only one. */
    static String towardsOutside() {
        try {
            Optional<InetAddress> routed = LocalAddress.towards(OUTSIDE);
            return routed.isPresent() ? plain(routed.get().getHostAddress()) : only(LocalAddress.all());
        } catch (SocketException e) {
            throw unknown("cannot list its network interfaces: " + e.getMessage());
        }
    }

    /** IPv6 addresses count only on a machine without IPv4, since an interface often has several. */
    static String only(List<LocalAddress> all) {
        boolean hasIpv4 = all.stream().anyMatch(one -> one.address() instanceof Inet4Address);
        List<String> candidates = all.stream()
                .filter(one -> !hasIpv4 || one.address() instanceof Inet4Address)
                .map(LocalAddress::text)
                .toList();
        if (candidates.size() != 1) {
            throw unknown(
                    candidates.isEmpty()
                            ? "it has no network address"
                            : "it has no default route, and several addresses: " + String.join(", ", candidates));
        }
        return candidates.get(0);
    }

    /** The address from which this machine reaches another one. */
    static String towards(String other) {
        if (isOwnLoopbackName(other)) {
            return towardsOutside();
        }
        return LocalAddress.towards(other)
                .map(own -> plain(own.getHostAddress()))
                .orElseThrow(() -> unknown(
                        HostNames.resolve(other, ANY_PORT).isEmpty()
                                ? "cannot resolve " + other
                                : "there is no route to " + other));
    }

    /**
     * Whether a name that is meant for other machines leads to loopback here. Debian's installer maps the machine's own
     * name to 127.0.1.1.
     */
    static boolean isOwnLoopbackName(String host) {
        return !new Address(host, ANY_PORT).isLoopback()
                && HostNames.resolve(host, ANY_PORT).stream()
                        .anyMatch(found -> found.getAddress().isLoopbackAddress());
    }

    private static CommandFailedException unknown(String why) {
        return new CommandFailedException(
                ExitCode.USAGE, "the address of this machine is unknown", why, "give it with --address");
    }

    /** Without the name of the interface, which other machines do not know. */
    private static String plain(String address) {
        int zone = address.indexOf('%');
        return zone < 0 ? address : address.substring(0, zone);
    }

    /**
     * An id from the name of the machine.
     *
     * @param root of the machine
     */
    static String id(Path root) {
        Path file = root.resolve("proc/sys/kernel/hostname");
        try {
            String name = Files.readString(file).strip().toLowerCase(Locale.ROOT);
            Optional<String> id = Optional.of(name.replaceFirst("\\..*", "").replaceAll("[^a-z0-9-]", ""))
                    .map(word -> word.substring(0, Math.min(word.length(), LONGEST_ID)))
                    .map(word -> word.replaceAll("^-+|-+$", ""))
                    .filter(word -> !word.isEmpty() && !NAMELESS.contains(word));
            return id.orElseThrow(() -> noId("this machine is called '" + name + "'"));
        } catch (IOException e) {
            throw noId("cannot read " + file);
        }
    }

    private static CommandFailedException noId(String why) {
        return new CommandFailedException(ExitCode.USAGE, "the id is missing", why, "give one with --id");
    }
}
