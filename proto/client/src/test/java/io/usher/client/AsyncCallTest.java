package io.usher.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.Any;
import com.google.rpc.ErrorInfo;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.BrokerEndpoint;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.ListEndpointsRequest;
import io.usher.proto.v1.ListEndpointsResponse;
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
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls that do not block, the retries that a server asks for, and broker discovery. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AsyncCallTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final List<Server> servers = new ArrayList<>();
    private final List<String> listed = new CopyOnWriteArrayList<>();
    private final AtomicInteger listings = new AtomicInteger();
    private final Broker first = new Broker();
    private final Broker second = new Broker();

    @AfterEach
    void stop() {
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void repeatsOnTheNextBrokerUnderOneRequestIdAndStaysThere() throws IOException {
        first.errors.add(error(Status.Code.UNAVAILABLE, "NOT_READY"));
        try (SiteClient usher = toBoth().build()) {
            call(usher).join();
            call(usher).join();
        }

        assertThat(second.requestIds).hasSize(2).doesNotHaveDuplicates().doesNotContain("");
        assertThat(first.requestIds).containsExactly(second.requestIds.get(0));
        assertThat(listings).hasValue(0);
    }

    @Test
    void retriesAnOverloadedBrokerOnlyOnRequest() throws IOException {
        first.errors.add(error(Status.Code.RESOURCE_EXHAUSTED, "OVERLOADED"));
        first.errors.add(error(Status.Code.RESOURCE_EXHAUSTED, "OVERLOADED"));
        ClientBuilder builder = toBoth();
        try (SiteClient plain = builder.build();
                SiteClient retrying = builder.retryUntilTimeout().build()) {
            assertThat(failure(call(plain)).reason()).contains("OVERLOADED");
            call(retrying).join();
        }

        assertThat(second.requestIds).containsExactly(first.requestIds.get(1));
    }

    @Test
    void retriesRefusedCredentialsForOneRound() throws IOException {
        for (int i = 0; i < 3; i++) {
            first.errors.add(Status.UNAUTHENTICATED.asRuntimeException());
            second.errors.add(Status.UNAUTHENTICATED.asRuntimeException());
        }
        try (SiteClient usher = toBoth().retryUntilTimeout().build()) {
            assertThat(failure(call(usher)).isTransient()).isFalse();
        }

        assertThat(first.requestIds).hasSize(2);
        assertThat(second.requestIds).hasSize(1);
    }

    @Test
    void neverRepeatsAPasswordCheckThatWasTooSlow() throws IOException {
        first.errors.add(error(Status.Code.DEADLINE_EXCEEDED, "PASSWORD_CHECK_TOO_SLOW"));
        try (SiteClient usher = toBoth().retryUntilTimeout().build()) {
            assertThat(failure(call(usher)).isTransient()).isFalse();
        }

        assertThat(second.requestIds).isEmpty();
    }

    @Test
    void waitsForASiteThatCannotBeReachedOnlyOnRequest() throws Exception {
        String address = start(first, 0);
        int port = servers.get(0).getPort();
        servers.get(0).shutdownNow().awaitTermination();
        ClientBuilder builder = SiteClient.to(address).timeout(TIMEOUT);
        try (SiteClient plain = builder.build();
                SiteClient retrying = builder.retryUntilTimeout().build()) {
            assertThat(failure(call(plain)).isTransient()).isTrue();

            CountDownLatch attempts = new CountDownLatch(2);
            var answer = retrying.callAsync(
                    SessionServiceGrpc.getAssignSessionMethod(),
                    AssignSessionRequest.getDefaultInstance(),
                    TIMEOUT,
                    ChannelSettings.token(() -> {
                        attempts.countDown();
                        return "token";
                    }));
            attempts.await();
            start(second, port);
            answer.join();
        }
    }

    @Test
    void reportsTheAnswerOfABrokerRatherThanALaterFailureWithoutReason() throws IOException {
        first.errors.add(error(Status.Code.UNAVAILABLE, "NO_PRIMARY"));
        second.errors.add(Status.DEADLINE_EXCEEDED.asRuntimeException());
        try (SiteClient usher = toBoth().pause(TIMEOUT).build()) {
            CallFailedException failed = failure(call(usher));

            assertThat(failed.isTransient()).isTrue();
            assertThat(failed.reason()).contains("NO_PRIMARY");
            assertThat(Status.fromThrowable(failed).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        }
    }

    @Test
    void findsTheWantedMessageOnTheNextBrokerAndCancelsItsStream() throws Exception {
        first.revisions = List.of(1L);
        first.endsStreams = true;
        second.revisions = List.of(1L, 2L, 3L);
        try (SiteClient usher = toBoth().build()) {
            var wanted = usher.firstMessage(
                    SessionServiceGrpc.getWatchSessionsMethod(),
                    WatchSessionsRequest.getDefaultInstance(),
                    Duration.ofHours(1),
                    message -> message.getHeader().getRevision() > 1);

            assertThat(wanted.join().getHeader().getRevision()).isEqualTo(2);
            second.cancelled.await();
        }
    }

    @Test
    void continuesWithADiscoveredBrokerAndAsksOnlyOnceAMinute() throws Exception {
        String given = start(first, 0);
        listed.addAll(List.of(given, start(second, 0)));
        try (SiteClient usher =
                SiteClient.to(given).timeout(TIMEOUT).discoverBrokers().build()) {
            awaitDiscovery(usher);
            servers.get(0).shutdownNow().awaitTermination();
            call(usher).join();
        }

        assertThat(second.requestIds).hasSize(1);
        assertThat(listings).hasValue(1);
    }

    @Test
    void leavesOutDiscoveredAddressesThatAreExcludedMalformedOrNeedTls() throws IOException {
        String given = start(first, 0);
        String other = start(second, 0);
        listed.addAll(List.of("m1.example:7400", "no address", "localhost:1", other));
        try (SiteClient usher = SiteClient.to(given)
                .timeout(TIMEOUT)
                .discoverBrokers(broker -> !broker.equals("localhost:1"))
                .build()) {
            awaitDiscovery(usher);

            assertThat(usher.brokers()).containsExactly(given, other);
        }
    }

    private static void awaitDiscovery(SiteClient usher) {
        while (usher.brokers().size() == 1) {
            call(usher).join();
        }
    }

    private static CompletableFuture<AssignSessionResponse> call(SiteClient usher) {
        return usher.callAsync(SessionServiceGrpc.getAssignSessionMethod(), AssignSessionRequest.getDefaultInstance());
    }

    private static CallFailedException failure(CompletableFuture<?> answer) {
        Throwable cause =
                catchThrowableOfType(CompletionException.class, answer::join).getCause();
        return (CallFailedException) Objects.requireNonNull(cause);
    }

    private static StatusRuntimeException error(Status.Code code, String reason) {
        return StatusProto.toStatusRuntimeException(com.google.rpc.Status.newBuilder()
                .setCode(code.value())
                .addDetails(Any.pack(ErrorInfo.newBuilder().setReason(reason).build()))
                .build());
    }

    private ClientBuilder toBoth() throws IOException {
        return SiteClient.to(start(first, 0), start(second, 0)).timeout(TIMEOUT);
    }

    private String start(Broker broker, int port) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .addService(broker)
                .addService(new Endpoints())
                .build()
                .start();
        servers.add(server);
        return "127.0.0.1:" + server.getPort();
    }

    private final class Endpoints extends BrokerServiceGrpc.BrokerServiceImplBase {
        @Override
        public void listEndpoints(ListEndpointsRequest request, StreamObserver<ListEndpointsResponse> answer) {
            listings.incrementAndGet();
            ListEndpointsResponse.Builder response = ListEndpointsResponse.newBuilder();
            listed.forEach(
                    address -> response.addEndpoints(BrokerEndpoint.newBuilder().setApiAddress(address)));
            answer.onNext(response.build());
            answer.onCompleted();
        }
    }

    /** Fails calls with its errors, one each, and serves the rest. */
    private static final class Broker extends SessionServiceGrpc.SessionServiceImplBase {
        final Queue<StatusRuntimeException> errors = new ConcurrentLinkedQueue<>();
        final List<String> requestIds = new CopyOnWriteArrayList<>();
        final CountDownLatch cancelled = new CountDownLatch(1);
        volatile List<Long> revisions = List.of();
        volatile boolean endsStreams;

        @Override
        public void assignSession(AssignSessionRequest request, StreamObserver<AssignSessionResponse> answer) {
            requestIds.add(request.getRequestId());
            StatusRuntimeException error = errors.poll();
            if (error == null) {
                answer.onNext(AssignSessionResponse.getDefaultInstance());
                answer.onCompleted();
            } else {
                answer.onError(error);
            }
        }

        @Override
        public void watchSessions(WatchSessionsRequest request, StreamObserver<WatchSessionsResponse> stream) {
            ((ServerCallStreamObserver<WatchSessionsResponse>) stream).setOnCancelHandler(cancelled::countDown);
            revisions.forEach(revision -> stream.onNext(WatchSessionsResponse.newBuilder()
                    .setHeader(ResponseHeader.newBuilder().setRevision(revision))
                    .build()));
            if (endsStreams) {
                stream.onCompleted();
            }
        }
    }
}
