package io.usher.node.reference;

import static io.usher.node.reference.Markdown.code;

import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.web.ErrorText;
import io.usher.proto.v1.ErrorReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Generates {@code errors.md} from the enum of reasons and the statuses that a broker builds for them. */
final class ErrorsPage {
    /** The gateway has no table of its reasons. {@link ReferenceTest} compares this file with its sources. */
    static final Path GATEWAY_REASONS = Path.of("src/test/resources/reference/gateway-reasons.txt");

    private static final String INTRODUCTION = """
            Look up an error by its reason: those of the [API and commands](#api-and-commands) are in upper case, those
            of the [gateway](#rdp-connections) and the [portal](#portal-requests) in lower case. To start from a
            symptom, see [Troubleshooting](../troubleshooting.md).
            """;

    private static final String API = """
            A broker's error message ends with the reason in brackets, such as `[NO_SEAT]`. Programs find it in the
            detail `google.rpc.ErrorInfo`, with the domain `usher`. The HTTP status is that of
            [JSON over HTTP](../clients.md#json-over-http). See [what to retry](../clients.md#retries), and `usher`'s
            [exit codes](commands.md#exit-codes).
            """;

    private final ProtoComments protos;

    ErrorsPage(ProtoComments protos) {
        this.protos = protos;
    }

    String generate() throws IOException {
        List<List<String>> rows = protos.files().stream()
                .flatMap(file -> file.getEnumTypeList().stream())
                .filter(type -> type.getName().equals("ErrorReason"))
                .flatMap(type -> type.getValueList().stream())
                .filter(value -> value.getNumber() != 0)
                .sorted(Comparator.comparing(EnumValueDescriptorProto::getName))
                .map(this::row)
                .toList();
        return new Markdown("Error reference")
                .block(INTRODUCTION)
                .heading(2, "API and commands")
                .block(API)
                .table(List.of("Reason", "gRPC status", "HTTP status", "Meaning"), rows)
                .block(Files.readString(GATEWAY_REASONS))
                .toString();
    }

    private List<String> row(EnumValueDescriptorProto value) {
        ErrorReason reason = ErrorReason.valueOf(value.getName());
        StatusRuntimeException error = StatusMapping.toStatus(ApiException.of(reason));
        return List.of(
                code(StatusMapping.shortName(reason)),
                code(error.getStatus().getCode().name()),
                Integer.toString(ErrorText.httpStatus(Objects.requireNonNull(StatusProto.fromThrowable(error)))),
                protos.of(value));
    }
}
