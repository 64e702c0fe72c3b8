package io.usher.node.api.server;

import io.grpc.Metadata;
import io.usher.core.command.Refusal.Detail;
import io.usher.node.api.error.ApiException;
import io.usher.node.telemetry.BuildVersion;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.RegisterGatewayRequest;
import java.util.Objects;

/** Tells Usher's own agents and gateways when they register that they are too old. Other programs are not judged. */
final class OldPrograms {

    private static final String OLDEST = "1.0.0";

    private static final Metadata.Key<String> USER_AGENT =
            Metadata.Key.of("user-agent", Metadata.ASCII_STRING_MARSHALLER);

    private OldPrograms() {}

    /** Throws {@link ApiException} for the registration of such a program. */
    static void refuse(Object request, Metadata headers) {
        if (request instanceof ConnectRequest connect && connect.hasRegister()) {
            refuse("agent", connect.getRegister().getAgentVersion(), headers);
        } else if (request instanceof RegisterGatewayRequest register) {
            refuse("gateway", register.getGateway().getVersion(), headers);
        }
    }

    private static void refuse(String program, String version, Metadata headers) {
        boolean isOurs = Objects.requireNonNullElse(headers.get(USER_AGENT), "").startsWith("usher-" + program);
        if (isOurs && !BuildVersion.isAtLeast(version, OLDEST)) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_PROGRAM_TOO_OLD,
                    new Detail("program", program),
                    new Detail("oldest", OLDEST),
                    new Detail("version", BuildVersion.text()));
        }
    }
}
