package io.usher.node.wire.direct;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.rpc.Code;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.usher.client.ChannelSettings;
import io.usher.node.config.Address;
import io.usher.node.wire.FreePorts;
import io.usher.proto.v1.ListPoolsRequest;
import io.usher.proto.v1.ListPoolsResponse;
import io.usher.proto.v1.PoolServiceGrpc;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Against a real server of gRPC: a direct call ends as one through a channel of gRPC does. */
class DirectChannelTest {
    private final List<Server> servers = new ArrayList<>();
    private final List<ManagedChannel> opened = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    /** By default the page token, as many times as the size of the page says. */
    private volatile BiConsumer<ListPoolsRequest, StreamObserver<ListPoolsResponse>> answering = (request, answer) -> {
        answer.onNext(ListPoolsResponse.newBuilder()
                .setNextPageToken(request.getPageToken().repeat(request.getPageSize()))
                .build());
        answer.onCompleted();
    };

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void makesCallsBeyondAllWindowsWithoutAChannelOfGrpc() throws IOException {
        Channel channel = plain();
        String text = "0123456789".repeat(1500);

        for (int times : new int[] {0, 1, 2, 5, 300, 1, 1, 1, 1, 1}) {
            assertThat(repeat(channel, text, times)).isEqualTo(text.repeat(times));
        }
        assertThat(opened).isEmpty();
    }

    @Test
    void leavesALargeRequestToGrpc() throws IOException {
        String text = "x".repeat(100_000);

        assertThat(repeat(plain(), text, 1)).isEqualTo(text);
        assertThat(opened).hasSize(1);
    }

    /** Short texts come as they are, longer ones compressed, the longest in several frames. */
    @ParameterizedTest
    @ValueSource(ints = {1, 8, 50, 900})
    void passesOnARefusalWithItsDetails(int times) throws IOException {
        com.google.rpc.Status refusal = com.google.rpc.Status.newBuilder()
                .setCode(Code.NOT_FOUND_VALUE)
                .setMessage("1+1 of 100% \u00e4\n".repeat(times))
                .build();
        answering = (request, answer) -> answer.onError(StatusProto.toStatusRuntimeException(refusal));

        StatusRuntimeException failure = failure(plain());

        assertThat(failure.getStatus().getDescription()).isEqualTo(refusal.getMessage());
        assertThat(failure.getTrailers().keys()).contains("grpc-status-details-bin");
        assertThat(StatusProto.fromThrowable(failure)).isEqualTo(refusal);
        assertThat(opened).isEmpty();
    }

    @Test
    void refusesAnAnswerThatIsTooLargeAndGoesOn() throws IOException {
        Channel channel = plain();

        assertThat(catchThrowableOfType(
                                StatusRuntimeException.class,
                                () -> repeat(channel, "x", ChannelSettings.MAXIMUM_ANSWER_BYTES + 1))
                        .getStatus()
                        .getCode())
                .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(repeat(channel, "x", 1)).isEqualTo("x");
    }

    @Test
    void waitsForTheAnswerOfAServerThatEndsInGoodOrder() throws IOException {
        var usual = answering;
        answering = (request, answer) -> {
            servers.get(0).shutdown();
            usual.accept(request, answer);
        };

        assertThat(repeat(plain(), "x", 1)).isEqualTo("x");
    }

    @Test
    void findsAServerUnavailableThatDiesDuringTheCall() throws IOException {
        answering = (request, answer) -> servers.get(0).shutdownNow();

        assertThat(failure(plain()).getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(opened).as("the request has left, and is not sent again").isEmpty();
    }

    @Test
    void givesUpAtTheDeadlineOnAServerThatNeverAnswers() throws IOException {
        answering = (request, answer) -> {};
        PoolServiceGrpc.PoolServiceBlockingStub pools =
                PoolServiceGrpc.newBlockingStub(plain()).withDeadlineAfter(300, TimeUnit.MILLISECONDS);

        StatusRuntimeException failure = catchThrowableOfType(
                StatusRuntimeException.class, () -> pools.listPools(ListPoolsRequest.getDefaultInstance()));

        assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
    }

    @Test
    void leavesItToGrpcToSayWhyNoConnectionIsMade() {
        StatusRuntimeException failure = failure(to(FreePorts.next(1)));

        assertThat(failure).hasMessageContaining("UNAVAILABLE").hasRootCauseInstanceOf(ConnectException.class);
        assertThat(opened).hasSize(1);
    }

    @Test
    void readsOrRefusesAnyBytesAsHeaders() {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        for (int i = 0; i < 2000; i++) {
            byte[] block = new byte[random.nextInt(12)];
            random.nextBytes(block);
            try {
                HeaderBlocks.read(block, new HashMap<>());
            } catch (IOException | RuntimeException e) {
                assertThat(e).as("seed %d", seed).isInstanceOf(IOException.class);
            }
        }
    }

    private static StatusRuntimeException failure(Channel channel) {
        return catchThrowableOfType(StatusRuntimeException.class, () -> repeat(channel, "x", 1));
    }

    private static String repeat(Channel channel, String text, int times) {
        return ClientCalls.blockingUnaryCall(
                        channel,
                        PoolServiceGrpc.getListPoolsMethod(),
                        CallOptions.DEFAULT.withDeadlineAfter(50, TimeUnit.SECONDS),
                        ListPoolsRequest.newBuilder()
                                .setPageToken(text)
                                .setPageSize(times)
                                .build())
                .getNextPageToken();
    }

    private Channel plain() throws IOException {
        return to(serve());
    }

    private Channel to(int port) {
        DirectChannel channel = new DirectChannel(new Address("127.0.0.1", port), new PlainSockets(), List.of(), () -> {
            ManagedChannel full = Grpc.newChannelBuilderForAddress(
                            "127.0.0.1", port, InsecureChannelCredentials.create())
                    .build();
            opened.add(full);
            return full;
        });
        channels.add(channel);
        return channel;
    }

    private int serve() throws IOException {
        Server server = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), InsecureServerCredentials.create())
                .addService(new PoolServiceGrpc.PoolServiceImplBase() {
                    @Override
                    public void listPools(ListPoolsRequest request, StreamObserver<ListPoolsResponse> answer) {
                        answering.accept(request, answer);
                    }
                })
                .build()
                .start();
        servers.add(server);
        return server.getPort();
    }
}
