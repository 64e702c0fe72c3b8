package io.usher.node.api.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status.Code;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.usher.node.api.Errors;
import io.usher.proto.v1.GetPoolRequest;
import io.usher.proto.v1.GetPoolResponse;
import io.usher.proto.v1.PoolServiceGrpc;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InFlightLimitTest {

    private final List<StreamObserver<GetPoolResponse>> waiting = new ArrayList<>();
    private final InFlightLimit limit = new InFlightLimit(2);
    private final String name = InProcessServerBuilder.generateName();
    private final Server server = InProcessServerBuilder.forName(name)
            .directExecutor()
            .intercept(limit)
            .addService(new PoolServiceGrpc.PoolServiceImplBase() {
                @Override
                public void getPool(GetPoolRequest request, StreamObserver<GetPoolResponse> observer) {
                    waiting.add(observer);
                }
            })
            .build();
    private final List<Future<GetPoolResponse>> asked = new ArrayList<>();
    private final ManagedChannel channel =
            InProcessChannelBuilder.forName(name).directExecutor().build();

    @BeforeEach
    void start() throws Exception {
        server.start();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    @Test
    void refusesWhatIsTooMuchAndSaysWhenToComeBack() {
        ask();
        ask();

        Errors error =
                Errors.of(() -> PoolServiceGrpc.newBlockingStub(channel).getPool(GetPoolRequest.getDefaultInstance()));

        assertThat(error.code()).isEqualTo(Code.RESOURCE_EXHAUSTED);
        assertThat(error.reason()).isEqualTo("OVERLOADED");
        assertThat(error.retry()).isPresent();
        assertThat(waiting).hasSize(2);
    }

    @Test
    void takesTheNextCallWhenOneHasBeenAnswered() {
        ask();
        ask();
        waiting.get(0).onNext(GetPoolResponse.getDefaultInstance());
        waiting.get(0).onCompleted();

        ask();

        assertThat(waiting).hasSize(3);
        assertThat(limit.underWay()).isEqualTo(2);
    }

    @Test
    void takesTheNextCallWhenAClientHasGivenUp() {
        ask();
        ask();
        asked.get(0).cancel(true);

        ask();

        assertThat(waiting).hasSize(3);
    }

    @Test
    void takesCallsWhileOthersNeverFinishTheirRequests() {
        for (int silent = 0; silent < 2; silent++) {
            var _ = begun();
            begun().sendMessage(GetPoolRequest.getDefaultInstance());
        }

        ask();

        assertThat(waiting).hasSize(1);
        assertThat(limit.underWay()).isEqualTo(1);
    }

    private ClientCall<GetPoolRequest, GetPoolResponse> begun() {
        ClientCall<GetPoolRequest, GetPoolResponse> call =
                channel.newCall(PoolServiceGrpc.getGetPoolMethod(), CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {}, new Metadata());
        return call;
    }

    /** Over real connections: only there an answer waits until the client has room for it. */
    @Test
    void takesCallsWhileAClientDoesNotTakeItsAnswers() throws Exception {
        Server answering = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .directExecutor()
                .intercept(limit)
                .addService(new Answering())
                .build()
                .start();
        ManagedChannel narrow = connected(answering).flowControlWindow(1).build();
        ManagedChannel other = connected(answering).build();
        try {
            CountDownLatch answered = new CountDownLatch(2);
            askAndTakeNoAnswer(narrow, answered);
            askAndTakeNoAnswer(narrow, answered);
            assertThat(answered.await(20, TimeUnit.SECONDS)).isTrue();

            assertThat(PoolServiceGrpc.newBlockingStub(other).getPool(GetPoolRequest.getDefaultInstance()))
                    .isEqualTo(GetPoolResponse.getDefaultInstance());
        } finally {
            other.shutdownNow();
            narrow.shutdownNow();
            answering.shutdownNow().awaitTermination();
        }
    }

    private static NettyChannelBuilder connected(Server to) {
        return NettyChannelBuilder.forAddress("127.0.0.1", to.getPort(), InsecureChannelCredentials.create());
    }

    /** The headers of the answer come all the same. */
    private static void askAndTakeNoAnswer(ManagedChannel channel, CountDownLatch answered) {
        ClientCall<GetPoolRequest, GetPoolResponse> call =
                channel.newCall(PoolServiceGrpc.getGetPoolMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onHeaders(Metadata headers) {
                        answered.countDown();
                    }
                },
                new Metadata());
        call.sendMessage(GetPoolRequest.getDefaultInstance());
        call.halfClose();
    }

    private static final class Answering extends PoolServiceGrpc.PoolServiceImplBase {

        @Override
        public void getPool(GetPoolRequest request, StreamObserver<GetPoolResponse> observer) {
            observer.onNext(GetPoolResponse.getDefaultInstance());
            observer.onCompleted();
        }
    }

    private void ask() {
        asked.add(PoolServiceGrpc.newFutureStub(channel).getPool(GetPoolRequest.getDefaultInstance()));
    }
}
