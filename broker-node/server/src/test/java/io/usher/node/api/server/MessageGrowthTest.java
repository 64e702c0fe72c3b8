package io.usher.node.api.server;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import org.junit.jupiter.api.Test;

class MessageGrowthTest {

    private final ServerStreamTracer.Factory watched = MessageSizeGuard.factory(1 << 20);

    private ServerStreamTracer agent() {
        return watched.newServerStreamTracer("usher.v1.AgentService/Connect", new Metadata());
    }

    @Test
    void boundsWhatAllUnfinishedMessagesHoldTogether() {
        ServerStreamTracer first = agent();
        first.inboundWireSize(900_000);
        ServerStreamTracer second = agent();
        assertThatThrownBy(() -> second.inboundWireSize(200_000)).hasMessageContaining("too many large messages");
        second.streamClosed(Status.RESOURCE_EXHAUSTED);
        assertThatCode(() -> agent().inboundWireSize(MessageSizeGuard.SMALL))
                .as("small ones always find room")
                .doesNotThrowAnyException();

        first.inboundMessageRead(0, 900_000, 900_000);

        assertThatCode(() -> agent().inboundWireSize(1_000_000)).doesNotThrowAnyException();
    }
}
