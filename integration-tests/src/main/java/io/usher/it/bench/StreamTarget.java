package io.usher.it.bench;

import io.grpc.ManagedChannel;
import io.usher.client.AssignmentSender;
import io.usher.proto.v1.AssignSessionRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Sends assignments to one broker as a gateway does: on a stream, with a deadline and a request id for each. */
final class StreamTarget implements Target {

    /** A broker's concurrency limit per stream. */
    private static final int PER_STREAM = 256;

    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final AssignmentSender sender = new AssignmentSender();
    private final List<ManagedChannel> channels;
    private final Supplier<AssignSessionRequest> requests;
    private final AtomicInteger turn = new AtomicInteger();

    /**
     * Connects.
     *
     * @param server opens a connection
     * @param inFlight number of concurrent requests
     * @param requests returns a new request each time; thread-safe
     */
    StreamTarget(Supplier<ManagedChannel> server, int inFlight, Supplier<AssignSessionRequest> requests) {
        this.requests = requests;
        this.channels = IntStream.range(0, (inFlight + PER_STREAM - 1) / PER_STREAM)
                .mapToObj(i -> server.get())
                .toList();
    }

    /** Returns a target for assignments of new users at the primary of a site. */
    static StreamTarget to(UsherSite site, int inFlight) {
        return new StreamTarget(site::connectToPrimary, inFlight, site::assignment);
    }

    @Override
    public void ask(Done done) {
        ManagedChannel channel = channels.get(Math.floorMod(turn.getAndIncrement(), channels.size()));
        var _ = sender.assign(channel, requests.get(), DEADLINE).whenComplete((answer, cause) -> {
            if (cause == null) {
                done.answered();
            } else {
                done.failed(cause);
            }
        });
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
