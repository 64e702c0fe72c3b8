package io.usher.node.agent.process;

import com.google.common.net.InetAddresses;
import io.usher.node.config.Address;
import io.usher.node.wire.LocalAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The endpoint of a host whose IP address may change. It is the configured one, unless that was an address of this
 * machine and no longer is. An address that the machine never had belongs to a NAT or a load balancer, and stays. Used
 * by one thread at a time.
 */
final class FollowedEndpoint implements Supplier<String> {

    private static final Logger LOG = LoggerFactory.getLogger(FollowedEndpoint.class);

    private final Address configured;
    private final Optional<Path> memory;
    private final Machine machine;

    /** The interface that last had the configured address. */
    private Optional<String> device;

    private Address current;

    /** Lists the present addresses of the machine. */
    interface Machine {
        List<LocalAddress> addresses() throws IOException;
    }

    /** @param memory file that keeps the interface, since most addresses change while the machine is off */
    FollowedEndpoint(Address configured, Optional<Path> memory, Machine machine) {
        this.configured = configured;
        this.memory = memory;
        this.machine = machine;
        this.current = configured;
        this.device = memory.filter(Files::exists).flatMap(this::recall);
    }

    @Override
    public String get() {
        if (InetAddresses.isInetAddress(configured.host()) && !configured.isLoopback()) {
            try {
                follow(InetAddresses.forString(configured.host()), machine.addresses());
            } catch (IOException e) {
                // An interface may vanish while it is listed; the next look follows in a second.
                LOG.debug("cannot list the addresses of this machine", e);
            }
        }
        return current.toString();
    }

    private void follow(InetAddress former, List<LocalAddress> present) {
        Optional<LocalAddress> own =
                present.stream().filter(one -> one.address().equals(former)).findFirst();
        own.map(LocalAddress::device).ifPresent(this::remember);
        Address next = own.isPresent()
                ? configured
                : device.flatMap(name -> successor(former, name, present))
                        .map(one -> new Address(one.text(), configured.port()))
                        .orElse(current);
        if (!next.equals(current)) {
            LOG.warn("the address of this machine has changed; users now go to {}, host.endpoint={}", next, configured);
            current = next;
        }
    }

    /** Prefers the same interface, then the same IP version, then the nearest network. */
    private static Optional<LocalAddress> successor(InetAddress former, String device, List<LocalAddress> present) {
        BigInteger bits = InetAddresses.toBigInteger(former);
        return present.stream()
                .min(Comparator.comparing((LocalAddress one) -> !one.device().equals(device))
                        .thenComparing(one -> one.address().getAddress().length != former.getAddress().length)
                        .thenComparing(
                                one -> InetAddresses.toBigInteger(one.address()).xor(bits)));
    }

    private String linePrefix() {
        return configured.host() + " ";
    }

    private Optional<String> recall(Path file) {
        try {
            return Optional.of(
                            Files.readString(file, StandardCharsets.ISO_8859_1).strip())
                    .filter(line -> line.startsWith(linePrefix()))
                    .map(line -> line.substring(linePrefix().length()));
        } catch (IOException e) {
            LOG.warn("cannot read {}: {}", file, e.toString());
            return Optional.empty();
        }
    }

    private void remember(String name) {
        if (device.equals(Optional.of(name))) {
            return;
        }
        device = Optional.of(name);
        try {
            if (memory.isPresent()) {
                Files.writeString(memory.get(), linePrefix() + name + "\n");
            }
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", memory.orElseThrow(), e.toString());
        }
    }
}
