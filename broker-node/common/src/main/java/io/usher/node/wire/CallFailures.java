package io.usher.node.wire;

import com.google.common.base.Ascii;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Reads the failures of asynchronous calls. */
public final class CallFailures {

    private static final int MAX_TEXT = 160;

    private CallFailures() {}

    /** Returns a short description of a failed call to another broker. */
    public static String plainText(Throwable failure) {
        Throwable cause = unwrap(failure);
        if (cause instanceof StatusRuntimeException status) {
            return Ascii.truncate(plainText(status.getStatus()), MAX_TEXT, "…");
        }
        return Ascii.truncate(String.valueOf(cause.getMessage()), MAX_TEXT, "…");
    }

    private static String plainText(Status status) {
        String description = Objects.requireNonNullElse(status.getDescription(), "");
        // The library's own "io exception" has no information; the system's message has.
        String detail = description.startsWith("io exception") && status.getCause() != null
                ? Sockets.errorMessage(status.getCause())
                : description;
        return switch (status.getCode()) {
            case UNAVAILABLE -> "cannot be reached: " + detail;
            case DEADLINE_EXCEEDED -> "did not answer in time";
            default -> status.getCode() + ": " + detail;
        };
    }

    /** Returns the failure inside the wrappers of futures. */
    public static Throwable unwrap(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
