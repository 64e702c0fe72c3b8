package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.Closer;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.usher.core.forecast.OfficeWeek;
import io.usher.core.forecast.WeekForecast;
import io.usher.core.forecast.WeekQuestion;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.proto.v1.ForecastRequest;
import io.usher.proto.v1.ForecastWeekRequest;
import io.usher.proto.v1.Supposition;
import io.usher.proto.v1.WhatIfServiceGrpc;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A week of the largest pool would take minutes. */
@Timeout(60)
class WeekLimitsTest {

    private static final ForecastWeekRequest WEEK = ForecastWeekRequest.newBuilder()
            .setPool("pools/office")
            .setUsers(OfficeWeek.MAX_USERS)
            .build();

    private final ApiFixture api = new ApiFixture().furnish();
    private final Closer closer = Closer.create();

    @BeforeEach
    void addHosts() {
        for (int n = 2; n <= WeekQuestion.MAX_HOSTS; n++) {
            api.addHost("h" + n);
        }
    }

    @AfterEach
    void close() throws IOException {
        closer.close();
        api.close();
    }

    @Test
    void delaysNoOtherForecastAndEndsWhenItsCallerLeaves() throws IOException {
        ManagedChannel channel = serve(Duration.ofMinutes(10));
        Future<?> week = WhatIfServiceGrpc.newFutureStub(channel).forecastWeek(WEEK);
        await().until(WeekLimitsTest::isSimulating);

        WhatIfServiceGrpc.newBlockingStub(channel)
                .forecast(ForecastRequest.newBuilder()
                        .addSuppositions(Supposition.newBuilder().setLostHost("hosts/h1"))
                        .build());

        assertThat(week.cancel(true)).isTrue();
        await().until(() -> !isSimulating());
    }

    @Test
    void endsAtTheBrokersLongestDeadline() throws IOException {
        ManagedChannel channel = serve(Duration.ofSeconds(1));

        Errors error =
                Errors.of(() -> WhatIfServiceGrpc.newBlockingStub(channel).forecastWeek(WEEK));

        assertThat(error.badRequest().orElseThrow().getFieldViolations(0).getDescription())
                .startsWith("cannot be simulated within 1 s");
    }

    private static boolean isSimulating() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .anyMatch(frame -> frame.getClassName().equals(WeekForecast.class.getName()));
    }

    private ManagedChannel serve(Duration deadline) throws IOException {
        WhatIfGrpc service = new WhatIfGrpc(
                new Calls(api.broker, api.calls.headers(), new ApiSettings(deadline, deadline, deadline)));
        closer.register(service::close);
        String name = InProcessServerBuilder.generateName();
        Server server =
                InProcessServerBuilder.forName(name).addService(service).build().start();
        closer.register(server::shutdownNow);
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        closer.register(channel::shutdownNow);
        return channel;
    }
}
