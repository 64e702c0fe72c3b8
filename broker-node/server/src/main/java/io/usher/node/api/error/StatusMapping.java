package io.usher.node.api.error;

import com.google.common.primitives.Longs;
import com.google.protobuf.Any;
import com.google.rpc.BadRequest;
import com.google.rpc.ErrorInfo;
import com.google.rpc.PreconditionFailure;
import com.google.rpc.RetryInfo;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status.Code;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.RefusalReason;
import io.usher.node.api.field.FieldViolation;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.mapping.Times;
import io.usher.node.replication.FeatureLevelException;
import io.usher.node.replication.GroupBusyException;
import io.usher.node.replication.GroupChangeException;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.wire.CallFailures;
import io.usher.node.wire.Plural;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps every failure to the gRPC status that a client gets: code, reason, message and details. */
public final class StatusMapping {

    /** Domain of every reason. */
    public static final String DOMAIN = "usher";

    static final String REASON_PREFIX = "ERROR_REASON_";
    /** Errors are sent in trailers, which clients limit to 8 KiB. */
    private static final int MAX_TEXT = 160;

    private static final int MAX_MESSAGE = 1_000;
    /** Maximum number of changes whose errors are reported together. */
    private static final int MAX_CHANGES = 12;

    private static final int MAX_CONSEQUENCES = 8;

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z_]+)(?::([a-z]+))?}");
    private static final Logger LOG = LoggerFactory.getLogger(StatusMapping.class);

    private StatusMapping() {}

    /** Returns the name of a refusal in the API. */
    public static ErrorReason reason(RefusalReason reason) {
        return ErrorReason.valueOf(REASON_PREFIX + reason.name());
    }

    /** Returns the name of a command's outcome in the API. */
    public static ErrorReason reason(Meaning meaning) {
        return ErrorReason.valueOf(REASON_PREFIX + meaning.name());
    }

    /** Returns the name without its prefix, as error details have it. */
    public static String shortName(ErrorReason reason) {
        return reason.name().substring(REASON_PREFIX.length());
    }

    /** Returns the status for a failure. An unexpected one is logged under an incident id and reported as a fault. */
    public static StatusRuntimeException toStatus(Throwable failure) {
        Throwable cause = CallFailures.unwrap(failure);
        if (cause instanceof ApiException expected) {
            ErrorTable.Row row = ErrorTable.row(expected.reason());
            return status(
                    expected.reason(), expected.wording().map(row::worded).orElse(row), expected.details(), List.of());
        }
        if (cause instanceof InvalidFieldsException invalid) {
            return status(
                    ErrorReason.ERROR_REASON_INVALID_FIELD,
                    List.of(new Detail("fields", fieldsOf(invalid))),
                    invalid.violations());
        }
        if (cause instanceof ReplicationException replication) {
            return status(
                    reason(replication.meaning()),
                    List.of(new Detail("detail", String.valueOf(replication.getMessage()))),
                    List.of());
        }
        if (cause instanceof FeatureLevelException tooLow) {
            return status(
                    ErrorReason.ERROR_REASON_FEATURE_LEVEL_TOO_LOW,
                    List.of(
                            new Detail("needed", tooLow.needed().toString()),
                            new Detail("found", tooLow.found().toString())),
                    List.of());
        }
        if (cause instanceof GroupChangeException || cause instanceof GroupBusyException) {
            return status(
                    ErrorReason.ERROR_REASON_GROUP_CHANGE_FAILED,
                    List.of(new Detail("detail", String.valueOf(cause.getMessage()))),
                    List.of());
        }
        return cause instanceof UnconfirmedException unconfirmed ? status(unconfirmed) : ofGrpcOrFault(cause);
    }

    private static StatusRuntimeException ofGrpcOrFault(Throwable cause) {
        if (cause instanceof StatusRuntimeException status) {
            return status;
        }
        if (cause instanceof StatusException status) {
            return status.getStatus().asRuntimeException(status.getTrailers());
        }
        return fault(cause);
    }

    /**
     * Returns the error of a request that combines several changes: that of the first one, with its index, and what is
     * wrong with each.
     *
     * @param failures by index of the change; at least one
     */
    public static StatusRuntimeException ofChanges(SortedMap<Integer, StatusRuntimeException> failures) {
        com.google.rpc.Status first = StatusProto.fromThrowable(failures.get(failures.firstKey()));
        if (first == null) {
            throw new IllegalArgumentException(
                    "every error of a service has details", failures.get(failures.firstKey()));
        }
        com.google.rpc.Status.Builder status =
                com.google.rpc.Status.newBuilder().setCode(first.getCode()).setMessage(first.getMessage());
        first.getDetailsList().stream()
                .filter(detail -> detail.is(ErrorInfo.class))
                .map(detail -> errorInfo(detail).toBuilder()
                        .putMetadata("change", failures.firstKey().toString())
                        .build())
                .forEach(info -> status.addDetails(Any.pack(info)));
        List<FieldViolation> violations = new ArrayList<>();
        failures.forEach((index, failure) -> violations.addAll(violations("changes[" + index + "]", failure)));
        return StatusProto.toStatusRuntimeException(status.addDetails(Any.pack(
                        badRequest(violations.stream().limit(MAX_CHANGES).toList())))
                .build());
    }

    private static List<FieldViolation> violations(String change, StatusRuntimeException failure) {
        List<FieldViolation> own = Optional.ofNullable(StatusProto.fromThrowable(failure)).stream()
                .flatMap(details -> details.getDetailsList().stream())
                .filter(detail -> detail.is(BadRequest.class))
                .flatMap(detail -> badRequest(detail).getFieldViolationsList().stream())
                .map(field -> new FieldViolation(change + "." + field.getField(), field.getDescription()))
                .toList();
        return own.isEmpty()
                ? List.of(new FieldViolation(change, explain(failure).message()))
                : own;
    }

    private static BadRequest badRequest(Any detail) {
        try {
            return detail.unpack(BadRequest.class);
        } catch (com.google.protobuf.InvalidProtocolBufferException e) {
            throw new IllegalStateException("packed here, so it must unpack", e);
        }
    }

    /** Whether a call was refused because one of these objects, such as pools/office, does not exist. */
    public static boolean isForWantOf(Set<String> objects, StatusRuntimeException failure) {
        return failure.getStatus().getCode() == Code.NOT_FOUND
                && Optional.ofNullable(StatusProto.fromThrowable(failure)).stream()
                        .flatMap(details -> details.getDetailsList().stream())
                        .filter(detail -> detail.is(ErrorInfo.class))
                        .flatMap(detail -> errorInfo(detail).getMetadataMap().entrySet().stream())
                        .anyMatch(named -> objects.contains(named.getKey() + "s/" + named.getValue()));
    }

    /** Returns the reason of a failure and its message, for answers that contain an error. */
    public static Explained explain(Throwable failure) {
        StatusRuntimeException status = toStatus(failure);
        String reason = reasonIn(status).orElse(shortName(ErrorReason.ERROR_REASON_FAULT));
        String message = Objects.requireNonNullElse(status.getStatus().getDescription(), "");
        return new Explained(reason, withoutReason(message, reason));
    }

    /** Stands at the end of each message, for clients that cannot read the details of a status. */
    private static String inBrackets(String reason) {
        return " [" + reason + "]";
    }

    private static String withoutReason(String message, String reason) {
        String end = inBrackets(reason);
        return message.endsWith(end) ? message.substring(0, message.length() - end.length()) : message;
    }

    /** Returns the reason that a broker gave; empty for errors of the connection. */
    private static Optional<String> reasonIn(StatusRuntimeException status) {
        return Optional.ofNullable(StatusProto.fromThrowable(status)).stream()
                .flatMap(details -> details.getDetailsList().stream())
                .filter(detail -> detail.is(ErrorInfo.class))
                .map(StatusMapping::errorInfo)
                .map(ErrorInfo::getReason)
                .findFirst();
    }

    /** A reason without its prefix, and the message. */
    public record Explained(String reason, String message) {}

    /** Answers a call that has reached no handler. */
    public static void close(ServerCall<?, ?> call, StatusRuntimeException status) {
        Metadata trailers = status.getTrailers();
        call.close(status.getStatus(), trailers == null ? new Metadata() : trailers);
    }

    /**
     * Whether a call was not served, or not answered, because there was no primary, the supposed primary cannot be
     * reached, or the connection still used a revoked certificate; the next connection uses the current one.
     */
    public static boolean isForWantOfAPrimary(Throwable failure) {
        Throwable cause = CallFailures.unwrap(failure);
        if (cause instanceof ReplicationException replication) {
            return replication.meaning() == Meaning.NO_PRIMARY || replication.meaning() == Meaning.OUTCOME_UNKNOWN;
        }
        return cause instanceof StatusRuntimeException status
                && (status.getStatus().getCode() == Code.UNAVAILABLE
                        || status.getStatus().getCode() == Code.UNAUTHENTICATED);
    }

    /** Whether a call has certainly written nothing, because a part of the site could not serve it. */
    public static boolean isUnserved(Throwable failure) {
        Throwable cause = CallFailures.unwrap(failure);
        if (cause instanceof ReplicationException replication) {
            return Set.of(Meaning.NO_PRIMARY, Meaning.NOT_READY, Meaning.OVERLOADED)
                    .contains(replication.meaning());
        }
        return cause instanceof ApiException known
                && (known.reason() == ErrorReason.ERROR_REASON_AGENT_UNAVAILABLE
                        || known.reason() == ErrorReason.ERROR_REASON_NOT_READY);
    }

    /** Whether a failed call may have been served nevertheless, as when its connection broke. */
    public static boolean mayBeDone(Throwable failure) {
        Throwable cause = CallFailures.unwrap(failure);
        if (cause instanceof ReplicationException replication) {
            return replication.meaning() == Meaning.OUTCOME_UNKNOWN;
        }
        // A broker reports the outcome; a broken connection leaves it unknown.
        return cause instanceof StatusRuntimeException status
                && status.getStatus().getCode() == Code.UNAVAILABLE
                && !Sockets.isUnconnected(status)
                && reasonIn(status)
                        .filter(reason -> !reason.equals(Meaning.OUTCOME_UNKNOWN.name()))
                        .isEmpty();
    }

    private static StatusRuntimeException fault(Throwable cause) {
        String incident = UUID.randomUUID().toString();
        LOG.error("incident {}", incident, cause);
        return status(ErrorReason.ERROR_REASON_FAULT, List.of(new Detail("incident", incident)), List.of());
    }

    private static StatusRuntimeException status(UnconfirmedException unconfirmed) {
        PreconditionFailure.Builder list = PreconditionFailure.newBuilder();
        unconfirmed.consequences().stream()
                .limit(MAX_CONSEQUENCES)
                .forEach(consequence -> list.addViolationsBuilder()
                        .setType(consequence.getKind().name())
                        .setSubject(consequence.getSubjects(0))
                        .setDescription(shortened(consequence.getDescription(), MAX_TEXT)));
        return status(
                ErrorReason.ERROR_REASON_CONFIRMATION_REQUIRED,
                List.of(new Detail("consequences", String.valueOf(unconfirmed.getMessage()))),
                List.of(),
                Any.pack(list.build()));
    }

    private static StatusRuntimeException status(
            ErrorReason reason, List<Detail> details, List<FieldViolation> violations, Any... further) {
        return status(reason, ErrorTable.row(reason), details, violations, further);
    }

    private static StatusRuntimeException status(
            ErrorReason reason,
            ErrorTable.Row row,
            List<Detail> details,
            List<FieldViolation> violations,
            Any... further) {
        Map<String, String> metadata = metadata(details);
        com.google.rpc.Status.Builder status = com.google.rpc.Status.newBuilder()
                .setCode(row.code().value())
                .setMessage(fill(row.message(), metadata) + inBrackets(shortName(reason)))
                .addDetails(Any.pack(ErrorInfo.newBuilder()
                        .setReason(shortName(reason))
                        .setDomain(DOMAIN)
                        .putAllMetadata(metadata)
                        .build()));
        if (!violations.isEmpty()) {
            status.addDetails(Any.pack(badRequest(violations)));
        }
        status.addAllDetails(List.of(further));
        row.retryAfter().ifPresent(delay -> status.addDetails(Any.pack(retryInfo(delay))));
        return StatusProto.toStatusRuntimeException(status.build());
    }

    private static BadRequest badRequest(List<FieldViolation> violations) {
        BadRequest.Builder request = BadRequest.newBuilder();
        violations.forEach(violation -> request.addFieldViolations(BadRequest.FieldViolation.newBuilder()
                .setField(violation.field())
                .setDescription(shortened(violation.description(), MAX_TEXT))));
        return request.build();
    }

    /** Adds jitter of up to twice the delay, so that callers that were refused together do not return together. */
    private static RetryInfo retryInfo(Duration delay) {
        long millis = delay.toMillis();
        long spread = millis + ThreadLocalRandom.current().nextLong(millis + 1);
        return RetryInfo.newBuilder()
                .setRetryDelay(Times.of(Duration.ofMillis(spread)))
                .build();
    }

    private static Map<String, String> metadata(List<Detail> details) {
        Map<String, String> metadata = new TreeMap<>();
        details.forEach(detail -> metadata.put(key(detail.key()), shortened(detail.value(), MAX_TEXT)));
        return metadata;
    }

    /** Keys of error metadata are lower case, without blanks (AIP-193). */
    private static String key(String key) {
        return key.toLowerCase(Locale.ROOT).replace(' ', '_');
    }

    /** Inserts the details; placeholders inside of a detail are not replaced. */
    private static String fill(String template, Map<String, String> metadata) {
        String message = PLACEHOLDER.matcher(template).replaceAll(found -> {
            String value = metadata.getOrDefault(found.group(1), "?");
            Long count = found.group(2) == null ? null : Longs.tryParse(value);
            return Matcher.quoteReplacement(count == null ? value : Plural.of(count, found.group(2)));
        });
        return shortened(message, MAX_MESSAGE);
    }

    private static String fieldsOf(InvalidFieldsException invalid) {
        return invalid.violations().stream().map(FieldViolation::field).collect(Collectors.joining(", "));
    }

    private static String shortened(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length - 1) + "…";
    }

    private static ErrorInfo errorInfo(Any detail) {
        try {
            return detail.unpack(ErrorInfo.class);
        } catch (com.google.protobuf.InvalidProtocolBufferException e) {
            throw new IllegalStateException("packed here, so it must unpack", e);
        }
    }
}
