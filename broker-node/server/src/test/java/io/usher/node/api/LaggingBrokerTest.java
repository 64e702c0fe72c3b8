package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.util.concurrent.Futures;
import io.usher.core.command.UpdateSecuritySettings;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.SecuritySettings;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.SessionServiceGrpc;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Calls that reach a broker after its start, before it has applied its log. */
class LaggingBrokerTest {

    private static final AssignSessionRequest FROM_GATEWAY = AssignSessionRequest.newBuilder()
            .setUser("vera")
            .setResource("resources/desk")
            .setUseKnownGroups(true)
            .build();

    private final ApiFixture api = new ApiFixture().furnish();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void aSecondFactorThatTheLogRequiresIsEnforced() {
        SecondFactorPolicy required = new SecondFactorPolicy(true, Optional.empty(), List.of(), List.of());
        api.broker.hold();

        Future<?> answer = SessionServiceGrpc.newFutureStub(api.channel).assignSession(FROM_GATEWAY);
        api.broker.apply(new UpdateSecuritySettings(Optional.empty(), SecuritySettings.DEFAULTS.with(required)));
        api.broker.release();

        assertThat(reasonOf(answer)).isEqualTo("SECOND_FACTOR_REQUIRED");
    }

    @Test
    void laterAssignmentsNeedNoRead() {
        api.sessions().assignSession(FROM_GATEWAY);
        int reads = api.broker.linearizableReads();

        api.sessions().assignSession(FROM_GATEWAY);

        assertThat(api.broker.linearizableReads()).isEqualTo(reads);
    }

    private static String reasonOf(Future<?> answer) {
        return Errors.of(catchThrowable(() -> Futures.getDone(answer))).reason();
    }
}
