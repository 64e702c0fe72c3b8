package io.usher.it.client;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Classifies the error of one attempt.
 *
 * @param meaning what follows from the error
 * @param reason name of an ErrorReason without its prefix; empty when the error did not come from a broker
 * @param details metadata of the ErrorInfo
 * @param text for people
 */
record AttemptError(Meaning meaning, String reason, Map<String, String> details, String text) {

    /** What follows from an error. */
    enum Meaning {
        /** The site refused, and the answer is final. */
        REFUSED,
        /** This attempt was rejected before it was submitted; another one may succeed. */
        TURNED_AWAY,
        /** The request itself is invalid: it was not submitted, and never would be. */
        MALFORMED,
        /** The request may have been carried out. */
        UNKNOWN
    }

    private static final Set<String> TURNED_AWAY = Set.of("NO_PRIMARY", "NOT_READY", "OVERLOADED", "EXPIRED");
    private static final Set<String> MALFORMED = Set.of("INVALID_FIELD", "INVALID_PAGE_TOKEN");
    private static final Set<String> UNKNOWN = Set.of("OUTCOME_UNKNOWN", "FAULT");

    static AttemptError by(StatusRuntimeException error) {
        Optional<ErrorInfo> info = errorInfo(error);
        String reason = info.map(ErrorInfo::getReason).orElse("");
        Map<String, String> details = info.map(ErrorInfo::getMetadataMap).orElse(Map.of());
        String text = error.getStatus().getCode() + " " + reason + " "
                + error.getStatus().getDescription();
        return new AttemptError(meaning(reason, error.getStatus().getCode()), reason, details, text);
    }

    private static Meaning meaning(String reason, Status.Code code) {
        if (TURNED_AWAY.contains(reason)) {
            return Meaning.TURNED_AWAY;
        }
        if (MALFORMED.contains(reason)) {
            return Meaning.MALFORMED;
        }
        if (reason.isEmpty() || UNKNOWN.contains(reason)) {
            return code == Status.Code.UNIMPLEMENTED ? Meaning.MALFORMED : Meaning.UNKNOWN;
        }
        return Meaning.REFUSED;
    }

    private static Optional<ErrorInfo> errorInfo(StatusRuntimeException error) {
        com.google.rpc.Status status = StatusProto.fromThrowable(error);
        if (status == null) {
            return Optional.empty();
        }
        return status.getDetailsList().stream()
                .filter(detail -> detail.is(ErrorInfo.class))
                .findFirst()
                .map(detail -> {
                    try {
                        return detail.unpack(ErrorInfo.class);
                    } catch (InvalidProtocolBufferException e) {
                        throw new IllegalStateException("a broker sent an ErrorInfo that cannot be read", e);
                    }
                });
    }
}
