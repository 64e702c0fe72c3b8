package io.usher.node.peer;

import io.grpc.StatusRuntimeException;
import io.usher.node.accessrecord.Excerpt;
import io.usher.node.accessrecord.ExcerptSource;
import io.usher.node.replication.Peer;
import io.usher.proto.internal.v1.AccessRecordServiceGrpc;
import io.usher.proto.internal.v1.ReadExcerptRequest;
import io.usher.proto.internal.v1.ReadExcerptResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The access record of another broker. One that is too old to know the call has none. Thread-safe. */
public record AccessRecordLink(Peer broker, PeerChannels channels) implements ExcerptSource {
    /** For a few megabytes over a slow link. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** An excerpt never divides the events of one log entry. */
    private static final int MAX_BYTES = 32 << 20;

    @Override
    public Optional<Excerpt> read(long first, long last) throws IOException {
        ReadExcerptResponse found;
        try {
            found = AccessRecordServiceGrpc.newBlockingStub(channels.channel(broker))
                    .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .withMaxInboundMessageSize(MAX_BYTES)
                    .readExcerpt(ReadExcerptRequest.newBuilder()
                            .setFirstRevision(first)
                            .setLastRevision(last)
                            .build());
        } catch (StatusRuntimeException e) {
            throw new IOException("broker " + broker.id() + ": " + e.getMessage(), e);
        }
        return found.getFirstRevision() == 0
                ? Optional.empty()
                : Optional.of(new Excerpt(
                        found.getFirstRevision(),
                        found.getLastRevision(),
                        found.getStartTimeMs(),
                        found.getEndTimeMs(),
                        found.getExpiredRevision(),
                        found.getLines()));
    }
}
