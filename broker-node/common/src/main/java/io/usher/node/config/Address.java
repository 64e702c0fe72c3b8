package io.usher.node.config;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An address to listen on or to connect to.
 *
 * @param host a host name or an IP address, IPv6 without brackets; the absolute path of a Unix socket
 * @param port 0 to 65535; 0 only for listening, on any free port, and for a Unix socket
 */
public record Address(String host, int port) {
    private static final String EXPECTED = "host:port, such as 127.0.0.1:7400 or [::1]:7400";

    public Address {
        if (host.isEmpty() || port < 0 || port > 65535) {
            throw new IllegalArgumentException("expected " + EXPECTED + ", found " + host + ":" + port);
        }
    }

    /** Returns the address of a Unix socket of this machine. */
    public static Address of(Path socket) {
        return new Address(socket.toAbsolutePath().toString(), 0);
    }

    /** Returns the file of a Unix socket; empty for an address in a network. */
    public Optional<Path> socket() {
        return host.startsWith("/") ? Optional.of(Path.of(host)) : Optional.empty();
    }

    /**
     * Reads {@code host:port}; an IPv6 address is in brackets.
     *
     * @throws IllegalArgumentException if the text is anything else; the message says what was expected
     */
    public static Address parse(String text) {
        HostAndPort parsed;
        try {
            parsed = HostAndPort.fromString(text.strip()).requireBracketsForIPv6();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("expected " + EXPECTED, e);
        }
        if (parsed.getHost().isEmpty() || !parsed.hasPort()) {
            throw new IllegalArgumentException("expected " + EXPECTED);
        }
        return new Address(parsed.getHost(), parsed.getPort());
    }

    /** Reads {@code host:port} like {@link #parse}, or the absolute path of a Unix socket. */
    public static Address parseOrSocket(String text) {
        return text.startsWith("/") ? of(Path.of(text)) : parse(text);
    }

    /**
     * Whether it belongs to this machine alone: a literal loopback address, {@code localhost} or a name below it, which
     * RFC 6761 keeps for loopback, or a Unix socket.
     */
    public boolean isLoopback() {
        return socket().isPresent()
                || host.equals("localhost")
                || host.endsWith(".localhost")
                || (isLiteral() && literal().isLoopbackAddress());
    }

    /**
     * Whether it is a wildcard: a listener there takes every address of the machine, and clients cannot connect to it.
     */
    public boolean isWildcard() {
        return isLiteral() && literal().isAnyLocalAddress();
    }

    /** Whether two listeners would conflict on them, as far as their texts show. */
    public boolean excludes(Address other) {
        boolean isNamedLoopback = isLoopback() && other.isLoopback() && !(isLiteral() && other.isLiteral());
        return port == other.port && (host.equals(other.host) || isWildcard() || other.isWildcard() || isNamedLoopback);
    }

    private boolean isLiteral() {
        return InetAddresses.isInetAddress(host);
    }

    private InetAddress literal() {
        return InetAddresses.forString(host);
    }

    @Override
    public String toString() {
        return socket().isPresent() ? host : HostAndPort.fromParts(host, port).toString();
    }
}
