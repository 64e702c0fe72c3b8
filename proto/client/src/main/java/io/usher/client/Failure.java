package io.usher.client;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.BadRequest;
import com.google.rpc.ErrorInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * How one attempt at a call failed.
 *
 * @param server the broker that was asked
 * @param code the status
 * @param message the status description; empty when it has none
 * @param reason name of an ErrorReason without its prefix, when the broker gave one
 * @param metadata the variable parts of the message, in order of name
 * @param fields malformed fields, each with what is wrong
 * @param departed whether the request may have been sent to the server
 */
public record Failure(
        String server,
        Status.Code code,
        String message,
        Optional<String> reason,
        Map<String, String> metadata,
        List<FieldFault> fields,
        boolean departed) {

    /** A broker gives one of these only when it has submitted nothing. */
    private static final Set<String> NOTHING_SUBMITTED = Set.of(
            "NO_PRIMARY",
            "NOT_READY",
            "BROKER_NOT_SERVING",
            "OVERLOADED",
            "EXPIRED",
            "TOKEN_KEYS_UNKNOWN",
            "TOO_MANY_REQUESTS");

    /** After one of these, the outcome of a request that reached the server is unknown. */
    private static final Set<Status.Code> TELL_NOTHING = EnumSet.of(
            Status.Code.UNAVAILABLE,
            Status.Code.DEADLINE_EXCEEDED,
            Status.Code.INTERNAL,
            Status.Code.UNKNOWN,
            Status.Code.CANCELLED,
            Status.Code.DATA_LOSS);

    private static final String REASON_PREFIX = "ERROR_REASON_";

    public Failure {
        metadata = new TreeMap<>(metadata);
        fields = List.copyOf(fields);
    }

    /** A malformed field and what is wrong with it. */
    public record FieldFault(String field, String description) {}

    static Failure of(String server, StatusRuntimeException exception, boolean departed) {
        Status status = exception.getStatus();
        Optional<ErrorInfo> info = detail(exception, ErrorInfo.class);
        Optional<String> reason =
                info.map(ErrorInfo::getReason).filter(given -> !given.isEmpty()).map(Failure::withoutPrefix);
        return new Failure(
                server,
                status.getCode(),
                reason.map(given -> withoutReason(message(status), given)).orElseGet(() -> message(status)),
                reason,
                info.map(ErrorInfo::getMetadataMap).orElse(Map.of()),
                detail(exception, BadRequest.class).map(Failure::faults).orElse(List.of()),
                departed);
    }

    /** Whether another broker, or the same one later, may serve the call. */
    boolean isTransient() {
        return code == Status.Code.UNAVAILABLE
                // A password that is checked again would count twice against its account.
                || (code == Status.Code.DEADLINE_EXCEEDED && !hasReason("PASSWORD_CHECK_TOO_SLOW"));
    }

    boolean hasReason(String name) {
        return reason.filter(name::equals).isPresent();
    }

    /** Whether the server cannot even be reached. */
    boolean isUnreachable() {
        return code == Status.Code.UNAVAILABLE && !departed;
    }

    /** Whether a mutation may have been carried out all the same. */
    boolean isOutcomeUnknown() {
        return departed
                && TELL_NOTHING.contains(code)
                && reason.filter(NOTHING_SUBMITTED::contains).isEmpty();
    }

    /** Whether it settles the outcome of every earlier attempt under the same request id, since the site decided. */
    boolean isDecided() {
        return !TELL_NOTHING.contains(code)
                && reason.filter(given -> !NOTHING_SUBMITTED.contains(given)).isPresent();
    }

    private static List<FieldFault> faults(BadRequest request) {
        return request.getFieldViolationsList().stream()
                .map(violation -> new FieldFault(violation.getField(), violation.getDescription()))
                .toList();
    }

    private static String message(Status status) {
        String description = status.getDescription();
        Throwable cause = status.getCause();
        String causeMessage = cause == null || cause.getMessage() == null ? null : SocketErrors.message(cause);
        if (description == null) {
            return causeMessage == null ? "" : causeMessage;
        }
        // These gRPC descriptions are uninformative, unlike the underlying system error.
        boolean isEmpty = description.startsWith("io exception") || description.startsWith("ssl exception");
        return isEmpty && causeMessage != null ? withoutBytes(withoutClass(causeMessage)) : description;
    }

    /** A wrapping exception starts its message with a class name: {@code javax.net.ssl.SSLException: what happened}. */
    private static String withoutClass(String message) {
        return message.replaceFirst("^[a-z]+(\\.[a-z0-9]+)+\\.[A-Z]\\w*: ", "");
    }

    /** Netty appends a hex dump of the non-TLS bytes, which does not help users. */
    private static String withoutBytes(String message) {
        return message.replaceFirst("(not an SSL/TLS record): [0-9a-f]+$", "$1");
    }

    /** Brokers repeat the reason at the end of their message, for clients that know no details of a status. */
    private static String withoutReason(String message, String reason) {
        String end = " [" + reason + "]";
        return message.endsWith(end) ? message.substring(0, message.length() - end.length()) : message;
    }

    private static String withoutPrefix(String reason) {
        return reason.startsWith(REASON_PREFIX) ? reason.substring(REASON_PREFIX.length()) : reason;
    }

    private static <D extends com.google.protobuf.Message> Optional<D> detail(
            StatusRuntimeException exception, Class<D> type) {
        com.google.rpc.Status status = StatusProto.fromThrowable(exception);
        if (status == null) {
            return Optional.empty();
        }
        for (Any any : status.getDetailsList()) {
            if (any.is(type)) {
                try {
                    return Optional.of(any.unpack(type));
                } catch (InvalidProtocolBufferException e) {
                    // Ignores an unreadable detail: the code and message still describe the error.
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }
}
