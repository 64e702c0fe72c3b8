package io.usher.node.api.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What {@code usher broker log-level b2 debug} shows of calls. */
class CallLogTest {

    private final Logger log = (Logger) LoggerFactory.getLogger(CallLog.class);
    private final ListAppender<ILoggingEvent> said = new ListAppender<>();

    @BeforeEach
    void listen() {
        said.start();
        log.addAppender(said);
    }

    @AfterEach
    void forget() {
        log.detachAppender(said);
        log.setLevel(null);
    }

    @Test
    void tellsWhoCalledWhatAndHowItEndedButNotWhatWasAsked() throws Exception {
        InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        ApiServerSettings settings = new ApiServerSettings(free, Optional.empty(), 1 << 20);
        Authorization door = new Authorization(() -> RoleTable.EMPTY, List.of());
        try (ApiServer server = ApiServer.start(settings, new Health(), door, List.of())) {
            ManagedChannel channel = Grpc.newChannelBuilder(
                            "127.0.0.1:" + server.port(), InsecureChannelCredentials.create())
                    .build();
            try {
                log.setLevel(Level.INFO);
                ask(channel, "");
                log.setLevel(Level.DEBUG);
                ask(channel, "");
                assertThatThrownBy(() -> ask(channel, "secret")).hasMessageContaining("NOT_FOUND");

                await().until(() -> said.list.size() >= 2);
            } finally {
                channel.shutdownNow();
            }
        }

        String call = "grpc\\.health\\.v1\\.Health/Check by local:administrator: ";
        assertThat(said.list).hasSize(2);
        assertThat(said.list.get(0).getFormattedMessage()).matches(call + "OK after \\d+ ms");
        assertThat(said.list.get(1).getFormattedMessage()).matches(call + "NOT_FOUND after \\d+ ms");
    }

    private static void ask(ManagedChannel channel, String service) {
        HealthGrpc.newBlockingStub(channel)
                .check(HealthCheckRequest.newBuilder().setService(service).build());
    }
}
