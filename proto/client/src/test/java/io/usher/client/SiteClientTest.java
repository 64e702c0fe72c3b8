package io.usher.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.ResponseHeader;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.WatchSessionsRequest;
import io.usher.proto.v1.WatchSessionsResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a program that runs for long can count on. The command line's RetryTest has every kind of failure. */
@Timeout(60)
class SiteClientTest {
    private static final AssignSessionRequest ALICE =
            AssignSessionRequest.newBuilder().setUser("alice").build();

    private final List<Server> servers = new ArrayList<>();
    private final ScriptedBroker first = new ScriptedBroker();
    private final ScriptedBroker second = new ScriptedBroker();

    @AfterEach
    void stop() {
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void repeatsAMutationOnTheNextBrokerUnderOneIdAndStaysThere() throws IOException {
        first.status = Status.UNAVAILABLE;
        try (SiteClient usher = toBoth().build()) {
            assign(usher);
            assign(usher);
        }

        assertThat(second.requestIds).hasSize(2).doesNotHaveDuplicates();
        assertThat(first.requestIds).containsExactly(second.requestIds.get(0));
    }

    @Test
    void namesTheRequestWhoseOutcomeIsUnknown() throws IOException {
        first.status = Status.INTERNAL;
        try (SiteClient usher = toBoth().build()) {
            assertThatThrownBy(() -> assign(usher))
                    .isInstanceOfSatisfying(
                            CallFailedException.class,
                            failed -> assertThat(failed.details().openRequest()).contains(first.requestIds.get(0)));
        }
        assertThat(second.requestIds).isEmpty();
    }

    @Test
    void reachesABrokerAtOnceThatHasComeBack() throws IOException, InterruptedException {
        try (SiteClient usher = withLongTimeouts(start(first, 0)).build()) {
            int port = servers.get(0).getPort();
            ManagedChannel channel = usher.rotation().channel(usher.preferredBroker());
            servers.get(0).shutdownNow().awaitTermination();
            assertThatThrownBy(() -> assign(usher)).hasMessageContaining("UNAVAILABLE");
            // gRPC fails the call before it changes the channel's state, and does both on its own thread.
            awaitState(channel, ConnectivityState.TRANSIENT_FAILURE);

            var _ = usher.rotation().channel(start(second, port));

            // A channel that waited for its next attempt would never be idle.
            awaitState(channel, ConnectivityState.IDLE);
            assign(usher);
        }
        assertThat(second.requestIds).hasSize(1);
    }

    @Test
    void sendsTheSiteAndThePresentTokenWithEveryAttempt() throws IOException {
        first.status = Status.UNAVAILABLE;
        AtomicInteger tokens = new AtomicInteger();
        try (SiteClient usher = toBoth().site("bremen")
                .token(() -> "t" + tokens.incrementAndGet())
                .build()) {
            assign(usher);
        }

        assertThat(first.callers).containsExactly("bremen Bearer t1");
        assertThat(second.callers).containsExactly("bremen Bearer t2");
    }

    @Test
    void resumesAWatchAfterTheLastWholeRevisionUntilItIsClosed() throws IOException {
        first.status = Status.UNAVAILABLE;
        first.changes = List.of(change(7, false), change(9, true));
        second.changes = List.of(change(8, false));
        List<Long> seen = new ArrayList<>();
        SiteClient usher = toBoth().build();

        watch(usher, message -> {
            seen.add(message.getHeader().getRevision());
            if (seen.size() == 3) {
                usher.close();
            }
        });

        assertThat(seen).containsExactly(7L, 9L, 8L);
        assertThat(first.watchedAfter).containsExactly(5L);
        assertThat(second.watchedAfter).containsExactly(7L);
        assertThatThrownBy(() -> assign(usher)).hasMessage("the client is closed");
    }

    @Test
    void endsTheStreamWhenTheSinkThrows() throws IOException, InterruptedException {
        first.changes = List.of(change(7, false));
        try (SiteClient usher = toBoth().build()) {
            assertThatThrownBy(() -> watch(usher, message -> {
                        throw new IllegalStateException("enough");
                    }))
                    .hasMessage("enough");

            first.cancelled.await();
        }
    }

    @Test
    void refusesSettingsThatCannotWorkBeforeItConnects() {
        assertThatThrownBy(() -> SiteClient.to("m1.example:7400").build()).hasMessageContaining("requires TLS");
        assertThatThrownBy(() -> SiteClient.to("127.0.0.1.example:7400").build())
                .hasMessageContaining("requires TLS");
        assertThatThrownBy(() -> SiteClient.to("localhost").build()).hasMessageContaining("expected host:port");
        assertThatThrownBy(() -> SiteClient.to()).hasMessageContaining("at least one broker");
    }

    private static void assign(SiteClient usher) {
        usher.call(SessionServiceGrpc.getAssignSessionMethod(), ALICE);
    }

    private static void watch(SiteClient usher, Consumer<WatchSessionsResponse> sink) {
        usher.watch(
                SessionServiceGrpc.getWatchSessionsMethod(),
                WatchSessionsRequest.newBuilder().setAfterRevision(5).build(),
                sink);
    }

    private static WatchSessionsResponse change(long revision, boolean initial) {
        return WatchSessionsResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(revision))
                .setInitial(initial)
                .build();
    }

    private ClientBuilder toBoth() throws IOException {
        return withLongTimeouts(start(first, 0), start(second, 0));
    }

    private static void awaitState(ManagedChannel channel, ConnectivityState wanted) throws InterruptedException {
        for (ConnectivityState now = channel.getState(false); now != wanted; now = channel.getState(false)) {
            CountDownLatch changed = new CountDownLatch(1);
            channel.notifyWhenStateChanged(now, changed::countDown);
            assertThat(changed.await(10, TimeUnit.SECONDS))
                    .as("%s, not %s", wanted, now)
                    .isTrue();
        }
    }

    private static ClientBuilder withLongTimeouts(String... brokers) {
        return SiteClient.to(brokers).timeout(Duration.ofMinutes(1));
    }

    private String start(ScriptedBroker broker, int port) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .addService(broker)
                .intercept(broker)
                .build()
                .start();
        servers.add(server);
        return "127.0.0.1:" + server.getPort();
    }

    /** Fails every call with its status, unless that is OK; a watch sends its changes before. */
    private static final class ScriptedBroker extends SessionServiceGrpc.SessionServiceImplBase
            implements ServerInterceptor {
        final List<String> requestIds = new CopyOnWriteArrayList<>();
        final List<String> callers = new CopyOnWriteArrayList<>();
        final List<Long> watchedAfter = new CopyOnWriteArrayList<>();
        final CountDownLatch cancelled = new CountDownLatch(1);
        volatile Status status = Status.OK;
        volatile List<WatchSessionsResponse> changes = List.of();

        @Override
        public void assignSession(AssignSessionRequest request, StreamObserver<AssignSessionResponse> answer) {
            requestIds.add(request.getRequestId());
            if (status.isOk()) {
                answer.onNext(AssignSessionResponse.getDefaultInstance());
                answer.onCompleted();
            } else {
                answer.onError(status.asException());
            }
        }

        @Override
        public void watchSessions(WatchSessionsRequest request, StreamObserver<WatchSessionsResponse> stream) {
            watchedAfter.add(request.getAfterRevision());
            ((ServerCallStreamObserver<WatchSessionsResponse>) stream).setOnCancelHandler(cancelled::countDown);
            changes.forEach(stream::onNext);
            if (!status.isOk()) {
                stream.onError(status.asException());
            }
        }

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            callers.add(header(headers, "usher-site") + " " + header(headers, "authorization"));
            return next.startCall(call, headers);
        }

        private static String header(Metadata headers, String name) {
            return String.valueOf(headers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER)));
        }
    }
}
