package io.usher.node.web;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import com.google.rpc.BadRequest;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import com.google.rpc.PreconditionFailure;
import com.google.rpc.RetryInfo;
import com.google.rpc.Status;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Translates errors of gRPC into those of the Connect protocol: a JSON object and an HTTP status. */
public final class ErrorText {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** The format in which the library of Protocol Buffers prints answers. */
    private static final ObjectWriter WRITER = JSON.writer(new DefaultPrettyPrinter(
            Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER)));

    /** Details that are also given as text for people. */
    private static final List<Message> READABLE = List.of(
            ErrorInfo.getDefaultInstance(),
            BadRequest.getDefaultInstance(),
            PreconditionFailure.getDefaultInstance(),
            RetryInfo.getDefaultInstance());

    private ErrorText() {}

    /** Returns the HTTP status that the protocol defines for a code. */
    public static int httpStatus(Status error) {
        return switch (code(error)) {
            case CANCELLED -> 499;
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case DEADLINE_EXCEEDED -> 504;
            case NOT_FOUND -> 404;
            case ALREADY_EXISTS, ABORTED -> 409;
            case PERMISSION_DENIED -> 403;
            case RESOURCE_EXHAUSTED -> 429;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE -> 503;
            case UNAUTHENTICATED -> 401;
            default -> 500;
        };
    }

    /** Returns the JSON object: code, message, and details, each in binary form and where possible as text. */
    public static String of(Status error) {
        ObjectNode text = JSON.createObjectNode();
        text.put("code", word(code(error)));
        text.put("message", error.getMessage());
        if (error.getDetailsCount() > 0) {
            ArrayNode details = text.putArray("details");
            error.getDetailsList().forEach(detail -> details.add(of(detail)));
        }
        return print(text);
    }

    private static String print(ObjectNode text) {
        try {
            return WRITER.writeValueAsString(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree that was built here could not be written", e);
        }
    }

    private static ObjectNode of(Any detail) {
        String type = detail.getTypeUrl().substring(detail.getTypeUrl().lastIndexOf('/') + 1);
        ObjectNode text = JSON.createObjectNode();
        text.put("type", type);
        text.put(
                "value",
                Base64.getEncoder()
                        .withoutPadding()
                        .encodeToString(detail.getValue().toByteArray()));
        READABLE.stream()
                .filter(kind -> kind.getDescriptorForType().getFullName().equals(type))
                .forEach(kind -> {
                    try {
                        Message read =
                                kind.toBuilder().mergeFrom(detail.getValue()).build();
                        text.set("debug", JSON.readTree(JsonFormat.printer().print(read)));
                    } catch (InvalidProtocolBufferException | JsonProcessingException e) {
                        throw new IllegalStateException("packed by this broker, so it must unpack", e);
                    }
                });
        return text;
    }

    private static Code code(Status error) {
        return Objects.requireNonNullElse(Code.forNumber(error.getCode()), Code.UNKNOWN);
    }

    private static String word(Code code) {
        return code == Code.CANCELLED ? "canceled" : code.name().toLowerCase(Locale.ROOT);
    }
}
