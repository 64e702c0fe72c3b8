package io.usher.node.api.error;

import io.usher.core.command.Refusal;
import io.usher.core.command.Refusal.Detail;
import io.usher.proto.v1.ErrorReason;
import java.util.List;
import java.util.Optional;

/** Ends a call with an error for the client. Expected, not a defect: carries no stack trace. */
public final class ApiException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final ErrorReason reason;
    private final transient List<Detail> details;
    private final transient Optional<String> wording;

    private ApiException(ErrorReason reason, List<Detail> details) {
        this(reason, details, Optional.empty());
    }

    private ApiException(ErrorReason reason, List<Detail> details, Optional<String> wording) {
        super(reason + " " + details, null, false, false);
        this.reason = reason;
        this.details = List.copyOf(details);
        this.wording = wording;
    }

    /** A refusal of the core, under its name in the API. */
    public static ApiException of(Refusal refusal) {
        return new ApiException(StatusMapping.reason(refusal.reason()), refusal.details());
    }

    /**
     * Another error.
     *
     * @param details the variable parts
     */
    public static ApiException of(ErrorReason reason, Detail... details) {
        return new ApiException(reason, List.of(details));
    }

    /** The same error with a message that fits its object, in place of the one for its reason. */
    public ApiException worded(String cause, String advice) {
        List<Detail> advised = details.stream()
                .map(detail -> detail.key().equals("advice") ? new Detail("advice", advice) : detail)
                .toList();
        return new ApiException(reason, advised, Optional.of(cause + "; " + advice));
    }

    Optional<String> wording() {
        return wording;
    }

    public ErrorReason reason() {
        return reason;
    }

    public List<Detail> details() {
        return details;
    }
}
