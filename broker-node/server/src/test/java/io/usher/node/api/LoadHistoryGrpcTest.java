package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.ExpireLeases;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.GetLoadHistoryRequest;
import io.usher.proto.v1.LoadHistoryServiceGrpc;
import io.usher.proto.v1.LoadInterval;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LoadHistoryGrpcTest {

    @Test
    void sessionsThatABrokerMeetsWhileItCatchesUpAreNoPeak() {
        try (ApiFixture api = new ApiFixture().furnish()) {
            api.sessions()
                    .assignSession(AssignSessionRequest.newBuilder()
                            .setUser("anna")
                            .setResource("resources/desk")
                            .build());

            api.broker.hold();
            api.history.sample(Runnable::run);
            api.broker.elapse(Duration.ofHours(1));
            api.broker.apply(new ExpireLeases(1));
            api.broker.release();

            assertThat(LoadHistoryServiceGrpc.newBlockingStub(api.channel)
                            .getLoadHistory(GetLoadHistoryRequest.getDefaultInstance())
                            .getIntervalsList())
                    .extracting(LoadInterval::getSessions)
                    .containsOnly(0);
        }
    }
}
