package io.usher.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.Any;
import com.google.rpc.ErrorInfo;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.AssignmentServiceGrpc;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.StreamAssignmentsRequest;
import io.usher.proto.v1.StreamAssignmentsResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Assignments that do not block, against brokers whose every answer the test gives. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AssignTest {
    private final List<Server> servers = new ArrayList<>();
    private final StreamingBroker first = new StreamingBroker();
    private final StreamingBroker second = new StreamingBroker();

    @AfterEach
    void stop() {
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void sharesOneStreamAndGivesEachCallerItsOwnOutcome() throws Exception {
        try (SiteClient usher = to(start(first), start(second))) {
            var alice = usher.assign(request("alice"));
            var bob = usher.assign(request("bob"));
            Asked ofAlice = first.asked.take();

            first.asked.take().refuse("NO_SEAT");
            assertThat(failure(bob).reason()).contains("NO_SEAT");
            assertThat(failure(bob).details().openRequest()).isEmpty();
            ofAlice.grant();

            assertThat(session(alice)).isEqualTo("of alice");
            assertThat(ofAlice.item().getTimeout().getSeconds()).isBetween(1L, 60L);
        }
        assertThat(first.streams).hasValue(1);
        assertThat(second.streams).hasValue(0);
    }

    @Test
    void repeatsUnderTheSameRequestIdWhenAStreamEndsForWhateverReason() throws Exception {
        try (SiteClient usher = to(start(first), start(second))) {
            var alice = usher.assign(request("alice"));
            first.asked.take().grant();
            alice.join();
            var bob = usher.assign(request("bob"));
            Asked before = first.asked.take();

            before.stream().onError(Status.UNAUTHENTICATED.asException());
            Asked again = second.asked.take();
            again.stream().onError(Status.UNAVAILABLE.asException());
            first.asked.take().grant();

            assertThat(session(bob)).isEqualTo("of bob");
            assertThat(again.item().getRequest()).isEqualTo(before.item().getRequest());
            assertThat(again.item().getRequest().getRequestId()).isNotEmpty();
        }
    }

    @Test
    void leavesTheStreamOfABrokerThatHangsAndNamesTheOpenRequest() throws Exception {
        try (SiteClient usher = to(start(first))) {
            var alice = usher.assign(request("alice"));
            first.asked.take().grant();
            alice.join();

            var bob = usher.assign(request("bob").toBuilder().setRequestId("r1").build(), Duration.ofMillis(100));

            assertThat(failure(bob).details().decisive().code()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
            assertThat(failure(bob).details().openRequest()).contains("r1");
            first.cancelled.await();
        }
    }

    @Test
    void makesUnaryCallsWhereABrokerRefusesTheStream() throws Exception {
        BindableService unaryOnly = new SessionServiceGrpc.SessionServiceImplBase() {
            @Override
            public void assignSession(AssignSessionRequest request, StreamObserver<AssignSessionResponse> answer) {
                answer.onNext(granted(request));
                answer.onCompleted();
            }
        };
        try (SiteClient usher = to(start(unaryOnly))) {
            assertThat(session(usher.assign(request("alice")))).isEqualTo("of alice");
            assertThat(session(usher.assign(request("bob")))).isEqualTo("of bob");
        }
    }

    @Test
    void keepsRequestsBeyondTheWindowAndRefusesThoseBeyondItsLimit() throws Exception {
        try (SiteClient usher = to(start(first))) {
            List<CompletableFuture<AssignSessionResponse>> all = new ArrayList<>();
            List<Asked> window = new ArrayList<>();
            for (int i = 0; i < SharedStream.WINDOW; i++) {
                all.add(usher.assign(request("early")));
                window.add(first.asked.take());
            }
            IntStream.range(0, SharedStream.MAX_WAITING).forEach(i -> all.add(usher.assign(request("late-" + i))));

            CallFailedException refused = failure(usher.assign(request("last")));
            assertThat(refused.details().decisive().code()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            assertThat(first.asked).isEmpty();
            assertThat(all).noneMatch(CompletableFuture::isDone);

            window.get(0).grant();
            assertThat(first.asked.take().item().getRequest().getUser()).isEqualTo("late-0");
        }
    }

    @Test
    void failsAtOnceWhenNoBrokerCanBeReachedOrTheClientIsClosed() throws Exception {
        SiteClient usher = to(start(first));
        var alice = usher.assign(request("alice"));
        var _ = first.asked.take();
        usher.close();
        assertThat(failure(alice).details().openRequest()).isPresent();

        try (SiteClient lost = to(start(second))) {
            servers.get(1).shutdownNow().awaitTermination();
            assertThat(failure(lost.assign(request("bob"))).details().openRequest())
                    .isEmpty();
        }
    }

    private static SiteClient to(String... brokers) {
        return SiteClient.to(brokers).timeout(Duration.ofMinutes(2)).build();
    }

    private static AssignSessionRequest request(String user) {
        return AssignSessionRequest.newBuilder().setUser(user).build();
    }

    private static AssignSessionResponse granted(AssignSessionRequest request) {
        return AssignSessionResponse.newBuilder()
                .setAssignment(Assignment.newBuilder().setSession("of " + request.getUser()))
                .build();
    }

    private static String session(CompletableFuture<AssignSessionResponse> answer) {
        return answer.join().getAssignment().getSession();
    }

    private static CallFailedException failure(CompletableFuture<?> answer) {
        Throwable cause =
                catchThrowableOfType(CompletionException.class, answer::join).getCause();
        return (CallFailedException) Objects.requireNonNull(cause);
    }

    private String start(BindableService broker) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(broker)
                .build()
                .start();
        servers.add(server);
        return "127.0.0.1:" + server.getPort();
    }

    private record Asked(StreamAssignmentsRequest item, StreamObserver<StreamAssignmentsResponse> stream) {
        void grant() {
            stream.onNext(response().setResponse(granted(item.getRequest())).build());
        }

        void refuse(String reason) {
            stream.onNext(response()
                    .setError(com.google.rpc.Status.newBuilder()
                            .setCode(Status.Code.RESOURCE_EXHAUSTED.value())
                            .addDetails(Any.pack(
                                    ErrorInfo.newBuilder().setReason(reason).build())))
                    .build());
        }

        private StreamAssignmentsResponse.Builder response() {
            return StreamAssignmentsResponse.newBuilder().setCorrelationId(item.getCorrelationId());
        }
    }

    private static final class StreamingBroker extends AssignmentServiceGrpc.AssignmentServiceImplBase {
        final BlockingQueue<Asked> asked = new LinkedBlockingQueue<>();
        final AtomicInteger streams = new AtomicInteger();
        final CountDownLatch cancelled = new CountDownLatch(1);

        @Override
        public StreamObserver<StreamAssignmentsRequest> streamAssignments(
                StreamObserver<StreamAssignmentsResponse> stream) {
            streams.incrementAndGet();
            return new StreamObserver<>() {
                @Override
                public void onNext(StreamAssignmentsRequest item) {
                    asked.add(new Asked(item, stream));
                }

                @Override
                public void onError(Throwable cause) {
                    cancelled.countDown();
                }

                @Override
                public void onCompleted() {
                    stream.onCompleted();
                }
            };
        }
    }
}
