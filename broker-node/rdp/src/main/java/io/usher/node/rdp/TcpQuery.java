package io.usher.node.rdp;

import io.usher.node.wire.HostNames;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A short exchange with a host over TCP: connect, send a request, read the answer, close. */
public final class TcpQuery {
    private static final Logger LOG = LoggerFactory.getLogger(TcpQuery.class);
    private static final byte[] NO_ANSWER = {};

    private final byte[] request;
    private final int maxAnswerBytes;
    private final Predicate<byte[]> isComplete;

    /**
     * Creates a query. An answer also ends when the host closes the connection.
     *
     * @param isComplete whether the bytes that have arrived are the whole answer
     */
    public TcpQuery(byte[] request, int maxAnswerBytes, Predicate<byte[]> isComplete) {
        this.request = request.clone();
        this.maxAnswerBytes = maxAnswerBytes;
        this.isComplete = isComplete;
    }

    /** Returns the first answer from one of the host's addresses; empty if there is none within the timeout. */
    public CompletableFuture<byte[]> send(InetSocketAddress host, Duration timeout) {
        return HostNames.resolveLater(host)
                .thenCompose(addresses -> any(addresses, timeout))
                .completeOnTimeout(NO_ANSWER, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** One address after another, since xrdp starts a process for each connection. */
    private CompletableFuture<byte[]> any(List<InetSocketAddress> addresses, Duration timeout) {
        CompletableFuture<byte[]> found = CompletableFuture.completedFuture(NO_ANSWER);
        for (InetSocketAddress address : addresses) {
            found = found.thenCompose(answer -> answer.length > 0
                    ? CompletableFuture.completedFuture(answer)
                    : at(address, timeout.dividedBy(addresses.size())));
        }
        return found;
    }

    private CompletableFuture<byte[]> at(InetSocketAddress address, Duration timeout) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        try {
            AsynchronousSocketChannel channel = AsynchronousSocketChannel.open();
            var _ = answer.whenComplete((found, failure) -> close(channel));
            channel.connect(
                    address,
                    answer,
                    then(connected -> channel.write(
                            ByteBuffer.wrap(request),
                            answer,
                            then(written -> read(channel, ByteBuffer.allocate(maxAnswerBytes), answer)))));
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot query {}", address, e);
            answer.complete(NO_ANSWER);
        }
        return answer.completeOnTimeout(NO_ANSWER, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void read(AsynchronousSocketChannel channel, ByteBuffer buffer, CompletableFuture<byte[]> answer) {
        channel.read(buffer, answer, then(count -> {
            byte[] received = new byte[buffer.position()];
            buffer.get(0, received);
            if (count < 0 || !buffer.hasRemaining() || isComplete.test(received)) {
                answer.complete(received);
            } else {
                read(channel, buffer, answer);
            }
        }));
    }

    private static <T> CompletionHandler<T, CompletableFuture<byte[]>> then(Consumer<T> next) {
        return new CompletionHandler<>() {
            @Override
            public void completed(T result, CompletableFuture<byte[]> answer) {
                next.accept(result);
            }

            @Override
            public void failed(Throwable cause, CompletableFuture<byte[]> answer) {
                answer.complete(NO_ANSWER);
            }
        };
    }

    private static void close(AsynchronousSocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("a query's connection did not close", e);
        }
    }
}
