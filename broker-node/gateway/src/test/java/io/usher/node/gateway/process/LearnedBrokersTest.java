package io.usher.node.gateway.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.usher.node.config.Address;
import io.usher.node.config.ClientTls;
import io.usher.node.config.TlsFiles;
import io.usher.node.enrollment.RotationFollower;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.BrokerEndpoint;
import io.usher.proto.v1.ListEndpointsResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LearnedBrokersTest {

    @TempDir
    private Path folder;

    @Test
    void aRestartedGatewayKnowsTheBrokersThatTheSiteListedLast() {
        start().update(listing("127.0.0.2:7400"));
        assertThat(start().all()).containsExactly("127.0.0.1:7400", "127.0.0.2:7400");

        start().update(listing("127.0.0.3:7400"));
        assertThat(start().all()).containsExactly("127.0.0.1:7400", "127.0.0.3:7400");
    }

    private LearnedBrokers start() {
        TlsDirectory files = new TlsDirectory(folder);
        ClientTls tls =
                new ClientTls(new TlsFiles(files.clientCertificate(), files.clientKey()), files.authority(), true);
        return new LearnedBrokers(List.of(new Address("127.0.0.1", 7400)), Optional.of(tls));
    }

    private static RotationFollower.Site listing(String broker) {
        ListEndpointsResponse listed = ListEndpointsResponse.newBuilder()
                .addEndpoints(BrokerEndpoint.newBuilder().setApiAddress(broker))
                .build();
        return new RotationFollower.Site() {
            @Override
            public <Q extends Message, A extends Message> A call(
                    MethodDescriptor<Q, A> method, Q request, Duration timeout) {
                return method.parseResponse(listed.toByteString().newInput());
            }
        };
    }
}
