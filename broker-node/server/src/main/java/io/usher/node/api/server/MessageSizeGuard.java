package io.usher.node.api.server;

import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Ends a call while it receives a message that is too large. The library limits every message to the size for agents,
 * and collects it completely before any handler sees it: a thousand calls on one connection that never end their
 * message would take that much memory each. So a client's call ends when its message is far too large, and any call
 * whose message still grows ends when all unfinished messages together reach their limit. A message that is slightly
 * too large is refused with an error by {@link RequestGuard}.
 */
final class MessageSizeGuard extends ServerStreamTracer {

    /** Size from which a message counts as large: most are smaller, and are never refused. */
    static final int SMALL = 4 << 10;

    private final AtomicLong largeOnes;
    private final long maxLargeTotal;
    private final long max;
    private long bytes;
    private long counted;

    private MessageSizeGuard(AtomicLong largeOnes, long maxLargeTotal, long max) {
        this.largeOnes = largeOnes;
        this.maxLargeTotal = maxLargeTotal;
        this.max = max;
    }

    /**
     * Watches all calls of a server.
     *
     * @param maxLargeTotal bytes that all unfinished messages above {@link #SMALL} may have together
     */
    static ServerStreamTracer.Factory factory(long maxLargeTotal) {
        AtomicLong largeOnes = new AtomicLong();
        return new ServerStreamTracer.Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return new MessageSizeGuard(largeOnes, maxLargeTotal, ServerLimits.messageBytes(method));
            }
        };
    }

    /** An exception here makes the library reset the call and free what it has collected, as with its own limit. */
    @Override
    public void inboundWireSize(long more) {
        bytes += more;
        // A message that is little larger is read, and refused with details.
        if (bytes > 2 * max) {
            throw refused("expected a message of at most " + max + " bytes");
        }
        if (bytes > SMALL) {
            long growth = bytes - counted;
            counted = bytes;
            if (largeOnes.addAndGet(growth) > maxLargeTotal) {
                throw refused("too many large messages are in flight; try again later");
            }
        }
    }

    private static RuntimeException refused(String why) {
        return Status.RESOURCE_EXHAUSTED.withDescription(why).asRuntimeException();
    }

    @Override
    public void inboundMessageRead(int number, long wireSize, long uncompressedSize) {
        forget();
    }

    @Override
    public void streamClosed(Status status) {
        forget();
    }

    private void forget() {
        largeOnes.addAndGet(-counted);
        counted = 0;
        bytes = 0;
    }
}
