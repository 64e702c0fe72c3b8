package io.usher.node.agent.health;

import io.usher.proto.v1.HealthProblem.Cause;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the main loop of xrdp's session manager runs: it has to close a connection whose client has hung up. That
 * holds for every version of its protocol.
 */
final class SesmanCheck {

    private static final Logger LOG = LoggerFactory.getLogger(SesmanCheck.class);
    private static final CheckResult UNRESPONSIVE =
            CheckResult.failed(Cause.CAUSE_SESSION_MANAGER_UNRESPONSIVE, "xrdp-sesman does not respond");

    private SesmanCheck() {}

    /** @param isRunning whether its process exists */
    static HealthCheck of(Supplier<List<SocketAddress>> addresses, BooleanSupplier isRunning, Duration interval) {
        return new HealthCheck("session manager", interval, UNRESPONSIVE, () -> probe(addresses.get(), isRunning));
    }

    private static CheckResult probe(List<SocketAddress> addresses, BooleanSupplier isRunning) {
        for (SocketAddress address : addresses) {
            try (SocketChannel channel = SocketChannel.open(address)) {
                return closes(channel) ? CheckResult.passed("xrdp-sesman responds") : UNRESPONSIVE;
            } catch (IOException | UnsupportedAddressTypeException e) {
                LOG.debug("xrdp-sesman does not listen at {}: {}", address, e.toString());
            }
        }
        // A running one may listen where this release does not look, which must not close a whole pool.
        return isRunning.getAsBoolean()
                ? UNRESPONSIVE
                : CheckResult.failed(Cause.CAUSE_SESSION_MANAGER_DOWN, "xrdp-sesman is not running");
    }

    private static boolean closes(SocketChannel channel) throws IOException {
        try (Selector selector = Selector.open()) {
            channel.shutdownOutput().configureBlocking(false).register(selector, SelectionKey.OP_READ);
            return selector.select(HealthCheck.TIMEOUT.toMillis()) > 0;
        }
    }
}
