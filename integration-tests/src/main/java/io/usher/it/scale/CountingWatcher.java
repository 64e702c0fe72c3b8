package io.usher.it.scale;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.usher.it.client.Endpoint;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.WatchSessionsRequest;
import io.usher.proto.v1.WatchSessionsResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Watches all sessions, over a connection of its own, and counts the events without decoding them: a thousand decoders
 * would starve the brokers of CPU.
 */
final class CountingWatcher implements StreamObserver<Integer>, AutoCloseable {

    private static final MethodDescriptor<WatchSessionsRequest, Integer> COUNTS =
            SessionServiceGrpc.getWatchSessionsMethod().toBuilder(
                            SessionServiceGrpc.getWatchSessionsMethod().getRequestMarshaller(), new EventCount())
                    .build();

    private final ManagedChannel channel;
    private final AtomicLong events = new AtomicLong();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean begun;

    CountingWatcher(Endpoint broker, long afterRevision) {
        channel = ScaleSite.connect(broker);
        ClientCalls.asyncServerStreamingCall(
                channel.newCall(COUNTS, CallOptions.DEFAULT),
                WatchSessionsRequest.newBuilder()
                        .setAfterRevision(afterRevision)
                        .build(),
                this);
    }

    /** Whether the watch has begun and brought so many events; throws if it has brought more, or has ended. */
    boolean hasSeen(long expected) {
        if (ended.isDone()) {
            ended.join();
        }
        if (events.get() > expected) {
            throw new IllegalStateException("expected " + expected + " events in a watch, found " + events);
        }
        return begun && events.get() == expected;
    }

    @Override
    public void onNext(Integer count) {
        begun = true;
        events.addAndGet(count);
    }

    @Override
    public void onError(Throwable cause) {
        ended.completeExceptionally(cause);
    }

    @Override
    public void onCompleted() {
        onError(new IllegalStateException("the broker completed a watch"));
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    private static final class EventCount implements MethodDescriptor.Marshaller<Integer> {

        private static final ThreadLocal<byte[]> BUFFER = ThreadLocal.withInitial(() -> new byte[4 << 20]);

        @Override
        public Integer parse(InputStream bytes) {
            try {
                byte[] buffer = BUFFER.get();
                CodedInputStream message =
                        CodedInputStream.newInstance(buffer, 0, bytes.readNBytes(buffer, 0, buffer.length));
                int count = 0;
                for (int tag = message.readTag(); tag != 0; tag = message.readTag()) {
                    count += WireFormat.getTagFieldNumber(tag) == WatchSessionsResponse.EVENTS_FIELD_NUMBER ? 1 : 0;
                    message.skipField(tag);
                }
                return count;
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read a message of a watch", e);
            }
        }

        @Override
        public InputStream stream(Integer count) {
            throw new UnsupportedOperationException("a watcher only receives these messages");
        }
    }
}
