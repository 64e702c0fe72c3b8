package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.ForecastRequest;
import io.usher.proto.v1.ReplayRequest;
import io.usher.proto.v1.ReplayServiceGrpc;
import io.usher.proto.v1.WhatIfServiceGrpc;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Calls that play something through on a copy of the state, on a site with very many sessions. */
class StateCopiesTest {

    private static final BrokerView CROWDED = (BrokerView) Proxy.newProxyInstance(
            BrokerView.class.getClassLoader(),
            new Class<?>[] {BrokerView.class},
            (view, question, arguments) -> answer(question));

    private final Calls calls =
            new Calls(new CrowdedBroker(), new Headers(new BrokerId("b1"), () -> 7), ApiSettings.DEFAULTS);
    private final WhatIfGrpc whatIf = new WhatIfGrpc(calls);
    private final ReplayGrpc replay = new ReplayGrpc(calls, from -> {
        throw new AssertionError("expected nobody to read the log");
    });
    private final String name = InProcessServerBuilder.generateName();
    private final Server server = InProcessServerBuilder.forName(name)
            .directExecutor()
            .intercept(new Authorization(() -> RoleTable.EMPTY, List.of()))
            .addService(whatIf)
            .addService(replay)
            .build();
    private final ManagedChannel channel =
            InProcessChannelBuilder.forName(name).directExecutor().build();

    @BeforeEach
    void start() throws IOException {
        server.start();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
        whatIf.close();
        replay.close();
    }

    @Test
    void areRefusedWhereTheyWouldTakeTheMemoryOfTheBroker() {
        ForecastRequest logon = ForecastRequest.newBuilder()
                .setLogon(AssignSessionRequest.newBuilder().setUser("anna").setResource("resources/desk"))
                .build();
        ReplayRequest stretch =
                ReplayRequest.newBuilder().setFromRevision(1).setToRevision(2).build();

        Errors forecast =
                Errors.of(() -> WhatIfServiceGrpc.newBlockingStub(channel).forecast(logon));
        Errors replayed =
                Errors.of(() -> ReplayServiceGrpc.newBlockingStub(channel).replay(stretch));

        assertThat(forecast.reason()).isEqualTo("TOO_MANY");
        assertThat(forecast.message()).contains("250000 sessions for a forecast");
        assertThat(replayed.reason()).isEqualTo("TOO_MANY");
        assertThat(replayed.message()).contains("250000 sessions for a replay");
    }

    private static Object answer(Method question) {
        if (question.getName().equals("sessions")) {
            return Collections.nCopies(250_001, "a session");
        }
        throw new AssertionError("expected only the number of sessions to be asked for, found " + question);
    }

    /** Knows nothing but that there are very many sessions. */
    private static final class CrowdedBroker implements ReplicatedBroker {

        @Override
        public CompletionStage<Committed> submit(Submission submission) {
            throw new AssertionError("expected nothing to be changed, found " + submission);
        }

        @Override
        public SecondFactorPolicy secondFactorPolicy() {
            return SecondFactorPolicy.OFF;
        }

        @Override
        public NameForm names() {
            return CROWDED.names();
        }

        @Override
        public <T> CompletionStage<ReadResult<T>> read(
                Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
            return CompletableFuture.completedFuture(CROWDED)
                    .thenApply(query)
                    .thenApply(value -> new ReadResult<>(LogPosition.NONE, LogTime.ZERO, value));
        }
    }
}
