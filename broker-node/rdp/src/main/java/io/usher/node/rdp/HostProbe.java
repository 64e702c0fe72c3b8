package io.usher.node.rdp;

import io.usher.node.wire.HostNames;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes a session host: it has to answer a first packet. An accepted connection proves nothing, since the kernel
 * accepts connections to a process that hangs.
 */
public final class HostProbe {
    private static final Logger LOG = LoggerFactory.getLogger(HostProbe.class);
    /** Offers TLS, with or without a logon before the desktop: every host accepts one of the two. */
    private static final byte[] NEGOTIATION = {1, 0, 8, 0, 3, 0, 0, 0};

    private HostProbe() {}

    /**
     * Returns whether the host answers at one of its addresses.
     *
     * @param timeout how long it may take
     */
    public static CompletableFuture<Boolean> of(InetSocketAddress sessionHost, Duration timeout) {
        return HostNames.resolveLater(sessionHost)
                .thenCompose(addresses -> any(addresses, timeout))
                .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** One address after another, since xrdp starts a process for each connection. */
    private static CompletableFuture<Boolean> any(List<InetSocketAddress> addresses, Duration timeout) {
        CompletableFuture<Boolean> found = CompletableFuture.completedFuture(false);
        for (InetSocketAddress address : addresses) {
            found = found.thenCompose(works ->
                    works ? CompletableFuture.completedFuture(true) : at(address, timeout.dividedBy(addresses.size())));
        }
        return found;
    }

    private static CompletableFuture<Boolean> at(InetSocketAddress sessionHost, Duration timeout) {
        CompletableFuture<Boolean> works = new CompletableFuture<>();
        try {
            AsynchronousSocketChannel channel = AsynchronousSocketChannel.open();
            var unused = works.whenComplete((found, failure) -> close(channel));
            ByteBuffer request = new FirstPacket(0, new Routing.None(), NEGOTIATION)
                    .routed(Optional.empty())
                    .nioBuffer();
            ByteBuffer answer = ByteBuffer.allocate(1);
            channel.connect(
                    sessionHost,
                    works,
                    then(connected -> channel.write(
                            request,
                            works,
                            then(written -> channel.read(answer, works, then(read -> works.complete(read > 0)))))));
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot probe the session host {}", sessionHost, e);
            works.complete(false);
        }
        return works.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static <T> CompletionHandler<T, CompletableFuture<Boolean>> then(Consumer<T> next) {
        return new CompletionHandler<>() {
            @Override
            public void completed(T result, CompletableFuture<Boolean> works) {
                next.accept(result);
            }

            @Override
            public void failed(Throwable cause, CompletableFuture<Boolean> works) {
                works.complete(false);
            }
        };
    }

    private static void close(AsynchronousSocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("a probe's connection did not close", e);
        }
    }
}
