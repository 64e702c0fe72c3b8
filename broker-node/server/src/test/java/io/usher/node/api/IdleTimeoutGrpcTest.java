package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Durations;
import io.usher.node.api.mapping.PoolMapping;
import io.usher.node.replication.codec.CommandCodec;
import io.usher.node.replication.codec.Proposal;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.Pool;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdleTimeoutGrpcTest {
    private static CreatePoolRequest pool(int seconds) {
        return CreatePoolRequest.newBuilder()
                .setPoolId("lab")
                .setPool(Pool.newBuilder().setIdleTimeout(Durations.fromSeconds(seconds)))
                .build();
    }

    @Test
    void isKeptInTheLog() {
        Proposal proposal = new Proposal(Optional.empty(), PoolMapping.toCommand(pool(10)));

        assertThat(CommandCodec.decode(CommandCodec.encode(proposal))).isEqualTo(proposal);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 9, 7 * 86_400 + 1})
    void refusesATimeOutsideItsRange(int seconds) {
        try (ApiFixture api = new ApiFixture().furnish()) {
            assertThat(Errors.of(() -> api.pools().createPool(pool(seconds))).fields())
                    .containsExactly("pool.idle_timeout");
        }
    }
}
