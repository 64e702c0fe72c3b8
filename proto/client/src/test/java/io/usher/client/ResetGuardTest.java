package io.usher.client;

import static org.assertj.core.api.Assertions.assertThatNoException;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.usher.proto.v1.SessionServiceGrpc;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The race cannot be forced, so the test makes many calls. */
class ResetGuardTest {
    private static final int CALLS = 50_000;

    @Test
    void callsStartWhileAnotherThreadResetsTheConnection() {
        ManagedChannel channel =
                ChannelSettings.build(InProcessChannelBuilder.forName("absent").directExecutor(), List.of());
        Runnable calls = () -> {
            for (int i = 0; i < CALLS; i++) {
                startCall(channel);
                channel.enterIdle();
            }
        };
        try {
            assertThatNoException().isThrownBy(() -> {
                CompletableFuture<Void> other = CompletableFuture.runAsync(calls);
                calls.run();
                other.join();
            });
        } finally {
            channel.shutdownNow();
        }
    }

    private static void startCall(ManagedChannel channel) {
        var call = channel.newCall(SessionServiceGrpc.getGetSessionMethod(), CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {}, new Metadata());
        call.cancel("started", null);
    }
}
