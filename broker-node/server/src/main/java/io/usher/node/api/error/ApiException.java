package io.usher.node.api.error;

import io.usher.core.command.Refusal;
import io.usher.core.command.Refusal.Detail;
import io.usher.proto.v1.ErrorReason;
import java.util.List;

/** Ends a call with an error for the client. Expected, not a defect: carries no stack trace. */
public final class ApiException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final ErrorReason reason;
    private final transient List<Detail> details;

    private ApiException(ErrorReason reason, List<Detail> details) {
        super(reason + " " + details, null, false, false);
        this.reason = reason;
        this.details = List.copyOf(details);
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

    public ErrorReason reason() {
        return reason;
    }

    public List<Detail> details() {
        return details;
    }
}
