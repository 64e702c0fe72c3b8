package io.usher.node.api.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.util.Durations;
import io.grpc.ManagedChannel;
import io.grpc.Status.Code;
import io.grpc.StatusException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.BlockingClientCall;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.node.api.ApiFixture;
import io.usher.node.api.Errors;
import io.usher.node.api.SessionGrpc;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.call.Tickets;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The stream of assignments over a real connection, with the real core behind it. */
class AssignmentStreamTest {

    private static final int WINDOW = ServerLimits.ASSIGNMENTS_PER_STREAM + AssignmentStream.STEP;

    private final ApiFixture api = new ApiFixture().furnish();
    private final AtomicInteger submitted = new AtomicInteger();
    private final List<Runnable> held = new CopyOnWriteArrayList<>();
    private volatile boolean holds;
    private ApiServer server;
    private ManagedChannel channel;

    @BeforeEach
    void connect() throws IOException {
        Calls calls = new Calls(new Holding(), new Headers(new BrokerId("b1"), () -> 1), ApiSettings.DEFAULTS);
        server = ApiServer.start(
                new ApiServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), 1 << 20),
                new Health(),
                new Authorization(() -> RoleTable.EMPTY, List.of()),
                List.of(new SessionGrpc(calls, new Tickets(api.key, Runnable::run), api.watches)));
        channel = NettyChannelBuilder.forAddress("localhost", server.port())
                .usePlaintext()
                .flowControlWindow(64 << 10)
                .build();
    }

    @AfterEach
    void close() {
        release();
        channel.shutdownNow();
        server.close();
        api.close();
    }

    @Test
    void aRequestIdHasOneAnswerOnAStreamAndInACall() throws Exception {
        var stream = open();
        AssignSessionResponse first = call(request("alice"));

        stream.write(item(7, request("alice")).build());
        stream.halfClose();

        StreamAssignmentsResponse again = read(stream);
        assertThat(again.getCorrelationId()).isEqualTo(7);
        assertThat(again.getResponse().getAssignment()).isEqualTo(first.getAssignment());
        assertThat(stream.hasNext()).isFalse();
        await().untilAsserted(() -> assertThat(countedAssignments()).isEqualTo(2));
    }

    @Test
    void badRequestsGetTheErrorsOfACallAndTheStreamGoesOn() throws Exception {
        var stream = open();
        for (AssignSessionRequest bad : List.of(
                AssignSessionRequest.getDefaultInstance(),
                request("bob").toBuilder().setResource("resources/none").build(),
                request("x".repeat(ServerLimits.CLIENT_MESSAGE_BYTES / 2)))) {
            stream.write(item(1, bad).build());

            assertThat(read(stream).getError()).isEqualTo(StatusProto.fromThrowable(catchThrowable(() -> call(bad))));
        }
        stream.write(
                item(2, request("eve")).setTimeout(Durations.fromSeconds(-1)).build());
        assertThat(error(read(stream)).fields()).containsExactly("timeout");

        stream.write(item(3, request("alice")).setTimeout(Durations.MAX_VALUE).build());
        assertThat(read(stream).getResponse().hasAssignment()).isTrue();
    }

    @Test
    void aSlowRequestIsOvertakenAndEndsAtItsOwnDeadline() throws Exception {
        var stream = open();
        holds = true;
        stream.write(item(1, request("slow")).build());
        await().until(() -> held.size() == 1);
        stream.write(
                item(2, request("hasty")).setTimeout(Durations.fromMillis(50)).build());

        StreamAssignmentsResponse late = read(stream);
        assertThat(late.getCorrelationId()).isEqualTo(2);
        assertThat(late.getError().getCode()).isEqualTo(Code.DEADLINE_EXCEEDED.value());

        stream.halfClose();
        release();
        assertThat(read(stream).getCorrelationId()).isEqualTo(1);
        assertThat(stream.hasNext()).isFalse();
    }

    @Test
    void worksOnAWindowOfRequestsAtATime() throws Exception {
        var stream = open();
        holds = true;
        for (int i = 0; i < 2 * WINDOW; i++) {
            stream.write(item(i, request("alice")).build());
        }
        await().until(() -> held.size() >= WINDOW);
        assertThat(afterARoundTrip()).isEqualTo(WINDOW);

        release();
        for (int i = 0; i < 2 * WINDOW; i++) {
            assertThat(read(stream).hasResponse()).isTrue();
        }
    }

    @Test
    void stopsReadingFromAClientThatDoesNotRead() throws Exception {
        var stream = open();
        int sent = 4_000;
        for (int i = 0; i < sent; i++) {
            stream.write(item(i, request("alice")).build());
        }
        await().during(Duration.ofMillis(300)).until(() -> submitted.get() > 0 && afterARoundTrip() < sent / 2);

        for (int i = 0; i < sent; i++) {
            assertThat(read(stream).hasResponse()).isTrue();
        }
    }

    @Test
    void aBrokerThatStopsAnswersWhatItHasReadAndEndsTheStream() throws Exception {
        var stream = open();
        holds = true;
        stream.write(item(1, request("alice")).build());
        await().until(() -> held.size() == 1);

        server.beginStop();
        stream.write(item(2, request("bob")).build());
        assertThat(error(read(stream)).reason()).isEqualTo("NOT_READY");
        release();

        assertThat(read(stream).getResponse().hasAssignment()).isTrue();
        assertThat(Errors.of(catchThrowable(stream::read)).reason()).isEqualTo("NOT_READY");
    }

    @Test
    void refusesMoreStreamsThanItsLimitUntilOneEnds() throws Exception {
        List<BlockingClientCall<?, ?>> streams = new ArrayList<>();
        for (int i = 0; i < ServerLimits.ASSIGNMENT_STREAMS; i++) {
            streams.add(served());
        }
        assertThat(Errors.of(catchThrowable(open()::read)).reason()).isEqualTo("OVERLOADED");

        streams.get(0).cancel("not needed", null);
        await().ignoreExceptions().untilAsserted(this::served);
    }

    private BlockingClientCall<?, ?> served() throws InterruptedException, StatusException {
        var stream = open();
        stream.write(item(1, request("alice")).build());
        assertThat(read(stream).hasResponse()).isTrue();
        return stream;
    }

    /** Returns the number of submissions when the broker has received all that was sent before. */
    private int afterARoundTrip() {
        assertThat(catchThrowable(() -> call(AssignSessionRequest.getDefaultInstance())))
                .isNotNull();
        return submitted.get();
    }

    private long countedAssignments() {
        return ((HistogramSnapshot) server.metrics().collect().get(0))
                .getDataPoints().stream()
                        .filter(point ->
                                "AssignSession".equals(point.getLabels().get("method")))
                        .mapToLong(point -> point.getCount())
                        .sum();
    }

    private void release() {
        holds = false;
        held.forEach(Runnable::run);
    }

    private BlockingClientCall<StreamAssignmentsRequest, StreamAssignmentsResponse> open() {
        return AssignmentServiceGrpc.newBlockingV2Stub(channel)
                .withDeadlineAfter(60, TimeUnit.SECONDS)
                .streamAssignments();
    }

    private AssignSessionResponse call(AssignSessionRequest request) {
        return SessionServiceGrpc.newBlockingStub(channel).assignSession(request);
    }

    private static StreamAssignmentsResponse read(BlockingClientCall<?, StreamAssignmentsResponse> stream)
            throws InterruptedException, StatusException {
        return Objects.requireNonNull(stream.read());
    }

    private static Errors error(StreamAssignmentsResponse response) {
        return Errors.of(StatusProto.toStatusRuntimeException(response.getError()));
    }

    private static AssignSessionRequest request(String user) {
        return AssignSessionRequest.newBuilder()
                .setUser(user)
                .setResource("resources/desk")
                .setRequestId("of-" + user)
                .build();
    }

    private static StreamAssignmentsRequest.Builder item(long id, AssignSessionRequest request) {
        return StreamAssignmentsRequest.newBuilder().setCorrelationId(id).setRequest(request);
    }

    /** Counts commands, and holds their replies back when told so. */
    private final class Holding implements ReplicatedBroker {

        @Override
        public CompletionStage<Committed> submit(Submission submission) {
            submitted.incrementAndGet();
            CompletableFuture<Void> turn = new CompletableFuture<>();
            if (holds) {
                held.add(() -> turn.complete(null));
            } else {
                turn.complete(null);
            }
            return turn.thenCompose(now -> api.broker.submit(submission));
        }

        @Override
        public SecondFactorPolicy secondFactorPolicy() {
            return api.broker.secondFactorPolicy();
        }

        @Override
        public NameForm names() {
            return api.broker.names();
        }

        @Override
        public <T> CompletionStage<ReadResult<T>> read(
                Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
            return api.broker.read(freshness, deadline, query);
        }
    }
}
