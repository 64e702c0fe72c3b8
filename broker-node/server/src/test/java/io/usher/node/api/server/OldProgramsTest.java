package io.usher.node.api.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.Metadata;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.Gateway;
import io.usher.proto.v1.RegisterGatewayRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldProgramsTest {

    @ParameterizedTest
    @CsvSource({
        "usher-agent grpc-java-netty/1.85.1, agent, '', true",
        "usher-agent grpc-java-netty/1.85.1, agent, 0.2.0-SNAPSHOT, true",
        "usher-gateway grpc-java-netty/1.85.1, gateway, 0.2.0-SNAPSHOT, true",
        "usher-agent grpc-java-netty/1.85.1, agent, 1.0.0-SNAPSHOT, false",
        "usher-gateway grpc-java-netty/1.85.1, gateway, 1.10.0, false",
        "grpc-go/1.60, agent, '', false"
    })
    void onlyOurOwnProgramsBeforeReleaseOneAreRefused(String userAgent, String program, String version, boolean isOld) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("user-agent", Metadata.ASCII_STRING_MARSHALLER), userAgent);
        Object registration = program.equals("agent")
                ? ConnectRequest.newBuilder()
                        .setRegister(ConnectRequest.Register.newBuilder().setAgentVersion(version))
                        .build()
                : RegisterGatewayRequest.newBuilder()
                        .setGateway(Gateway.newBuilder().setVersion(version))
                        .build();

        ApiException refusal =
                catchThrowableOfType(ApiException.class, () -> OldPrograms.refuse(registration, headers));

        assertThat(refusal != null).isEqualTo(isOld);
        if (refusal != null) {
            assertThat(StatusMapping.explain(refusal).message())
                    .startsWith("this " + program + " is older than release 1.0.0");
        }
    }
}
