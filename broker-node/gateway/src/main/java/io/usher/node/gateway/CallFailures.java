package io.usher.node.gateway;

import com.google.common.base.Throwables;
import io.grpc.Status;
import io.usher.client.CallFailedException;
import io.usher.node.wire.Sockets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a failed call to the brokers for the gateway's log, metrics and replies. */
public final class CallFailures {
    private CallFailures() {}

    /** Whether no broker served the call in time, as opposed to a refusal. */
    public static boolean isTransient(Throwable cause) {
        return failedCall(cause).filter(CallFailedException::isTransient).isPresent();
    }

    /** Returns the message of a failed call on one line, for the log. For a failed connection only the cause has it. */
    public static String message(Throwable cause) {
        Status status = Status.fromThrowable(cause);
        return Stream.of(
                        Optional.ofNullable(status.getDescription()),
                        Optional.ofNullable(status.getCause()).map(Sockets::errorMessage))
                .flatMap(Optional::stream)
                .flatMap(String::lines)
                .collect(Collectors.joining(": "));
    }

    /** Returns why a call failed: the name of an ErrorReason without its prefix, or of a status, in lower case. */
    public static String reason(Throwable cause) {
        return failedCall(cause)
                .flatMap(CallFailedException::reason)
                .orElseGet(() -> Status.fromThrowable(cause).getCode().name())
                .toLowerCase(Locale.ROOT);
    }

    /** Returns a detail of the broker's refusal; empty if it has none of that name. */
    public static String detail(Throwable cause, String name) {
        return failedCall(cause)
                .map(failed -> failed.details().decisive().metadata())
                .orElse(Map.of())
                .getOrDefault(name, "");
    }

    private static Optional<CallFailedException> failedCall(Throwable cause) {
        return Throwables.getCausalChain(cause).stream()
                .filter(CallFailedException.class::isInstance)
                .map(CallFailedException.class::cast)
                .findFirst();
    }
}
