package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import io.grpc.protobuf.StatusProto;
import io.usher.node.api.FirstAnswer;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A thousand users want the last one at the same time, of a real broker over gRPC: exactly one gets it. */
class LastSeatTest {

    private static final int USERS = 1_000;

    @TempDir
    private Path directory;

    private LoneBroker broker;

    @BeforeEach
    void startABroker() throws Exception {
        broker = LoneBroker.startServing(directory);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void theLastSeatOfAHostGoesToOne() {
        furnish(pool -> pool.setMaxSessionsPerHost(1), Resource.newBuilder());

        assertThat(reasonsOfThoseWhoGotNothing()).hasSize(USERS - 1).containsOnly("NO_SEAT");

        assertThat(sessions()).hasSize(1);
    }

    @Test
    void theLastLicenceOfAResourceGoesToOne() {
        furnish(pool -> pool, Resource.newBuilder().setConcurrentUserLimit(1));

        assertThat(reasonsOfThoseWhoGotNothing()).hasSize(USERS - 1).containsOnly("RESOURCE_LIMIT_REACHED");

        assertThat(sessions()).hasSize(1);
    }

    private void furnish(UnaryOperator<Pool.Builder> pool, Resource.Builder resource) {
        PoolServiceGrpc.newBlockingStub(broker.api())
                .createPool(CreatePoolRequest.newBuilder()
                        .setPoolId("office")
                        .setPool(pool.apply(Pool.newBuilder()))
                        .build());
        ResourceServiceGrpc.newBlockingStub(broker.api())
                .createResource(CreateResourceRequest.newBuilder()
                        .setResourceId("desk")
                        .setResource(
                                resource.setKind(Resource.Kind.KIND_DESKTOP).addPools("pools/office"))
                        .build());
        broker.register("h1", "office");
    }

    private List<String> reasonsOfThoseWhoGotNothing() {
        List<CompletableFuture<AssignSessionResponse>> calls = IntStream.range(0, USERS)
                .mapToObj(user -> new CompletableFuture<AssignSessionResponse>())
                .toList();
        for (int user = 0; user < USERS; user++) {
            ask("u" + user, calls.get(user));
        }
        return calls.stream()
                .map(call -> call.handle((granted, failure) -> failure == null ? "" : reason(failure)))
                .map(CompletableFuture::join)
                .filter(reason -> !reason.isEmpty())
                .toList();
    }

    private void ask(String user, CompletableFuture<AssignSessionResponse> answer) {
        AssignSessionRequest request = AssignSessionRequest.newBuilder()
                .setUser(user)
                .setResource("resources/desk")
                .setRequestId(user)
                .build();
        SessionServiceGrpc.newStub(broker.api()).assignSession(request, new FirstAnswer<>(answer));
    }

    private static String reason(Throwable failure) {
        com.google.rpc.Status status = StatusProto.fromThrowable(failure);
        try {
            return status == null
                    ? failure.toString()
                    : status.getDetails(0).unpack(ErrorInfo.class).getReason();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError("the first detail of an error must be its reason", e);
        }
    }

    private List<Session> sessions() {
        return SessionServiceGrpc.newBlockingStub(broker.api())
                .listSessions(ListSessionsRequest.getDefaultInstance())
                .getSessionsList();
    }
}
