package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.agent.AgentGrpc;
import io.usher.node.primary.PingSchedule;
import io.usher.proto.v1.AgentServiceGrpc;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whoever connects as an agent and says nothing would keep the place of one. */
class SilentAgentTest {

    private static final Duration TO_REGISTER = Duration.ofSeconds(2);

    private final ApiFixture api = new ApiFixture().furnish();
    private final String name = InProcessServerBuilder.generateName();
    private final ManagedChannel channel =
            InProcessChannelBuilder.forName(name).directExecutor().build();
    private final Server server = InProcessServerBuilder.forName(name)
            .directExecutor()
            .intercept(new Authorization(() -> RoleTable.EMPTY, List.of()))
            .addService(new AgentGrpc(
                    api.calls,
                    new AgentGrpc.Collaborators(
                            (ping, deadline) -> api.pingAnswer,
                            new PingSchedule(Duration.ofSeconds(1)),
                            api.notices,
                            api.causes),
                    TO_REGISTER))
            .build();

    /** Completes with what a stream ended with. */
    private static final class End extends CompletableFuture<Throwable> implements StreamObserver<ConnectResponse> {

        @Override
        public void onNext(ConnectResponse said) {
            // What it is told has tests of its own.
        }

        @Override
        public void onError(Throwable failure) {
            complete(failure);
        }

        @Override
        public void onCompleted() {
            completeExceptionally(new AssertionError("ended without a reason"));
        }
    }

    @BeforeEach
    void start() throws IOException {
        server.start();
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.shutdownNow();
        api.close();
    }

    @Test
    void isSentAwayAndOneThatRegisteredStays() {
        End ofAgent = new End();
        StreamObserver<ConnectRequest> agent = AgentServiceGrpc.newStub(channel).connect(ofAgent);
        agent.onNext(FakeAgent.registration("h2", "pools/office", "instance"));
        End ofSilent = new End();
        var _ = AgentServiceGrpc.newStub(channel).connect(ofSilent);

        // The agent came first, so its time is over, too.
        assertThat(ofSilent).succeedsWithin(Duration.ofSeconds(10)).asString().contains("INVALID_ARGUMENT");
        assertThat(ofAgent).isNotDone();
    }
}
