package io.usher.node.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.services.HealthStatusManager;
import io.usher.node.testing.SelfSigned;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the logs of agents and gateways say where only one side speaks TLS. */
class OneSidedTlsTest {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void saysWhatToSetWhereOnlyTheBrokerSpeaksIt() throws Exception {
        SelfSigned own = SelfSigned.create(directory, "broker");

        assertThat(failure(
                        TlsServerCredentials.create(
                                own.certificate().toFile(), own.key().toFile()),
                        new BrokerSecurity.None()))
                .startsWith("UNAVAILABLE: ")
                .endsWith("; if the broker uses TLS, set tls.certificate, tls.key and tls.ca");
    }

    @Test
    void saysWhatToRemoveWhereTheBrokerSpeaksNone() throws Exception {
        SelfSigned own = SelfSigned.create(directory, "agent");

        assertThat(failure(
                        InsecureServerCredentials.create(),
                        new BrokerSecurity.MutualTls(own.certificate(), own.certificate(), own.key())))
                .isEqualTo("UNAVAILABLE: the broker does not use TLS; remove tls.certificate, tls.key and tls.ca"
                        + " here, or set api-tls there");
    }

    private static String failure(ServerCredentials broker, BrokerSecurity security) throws IOException {
        Server server = Grpc.newServerBuilderForPort(0, broker)
                .addService(new HealthStatusManager().getHealthService())
                .build()
                .start();
        try (BrokerConnections connections = security.connections("test")) {
            HealthGrpc.HealthBlockingStub health = HealthGrpc.newBlockingStub(
                            connections.to("127.0.0.1:" + server.getPort()))
                    .withDeadlineAfter(60, TimeUnit.SECONDS);
            return String.valueOf(catchThrowable(() -> health.check(HealthCheckRequest.getDefaultInstance()))
                    .getMessage());
        } finally {
            server.shutdownNow();
        }
    }
}
