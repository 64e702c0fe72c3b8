package io.usher.node.cli;

import io.grpc.Status;
import io.usher.client.CallFailedException;
import java.util.LinkedHashMap;
import java.util.Map;

/** The exit codes of the process. Each has one meaning. */
public enum ExitCode {
    DONE(0, "success"),
    FAILED(1, "failed: standard error says why"),
    USAGE(2, "usage error: invalid command line or configuration"),
    NOT_FOUND(3, "not found"),
    CONFLICT(4, "precondition or conflict: the state does not allow it"),
    UNAVAILABLE(5, "unavailable: no broker reached, or no primary"),
    OUTCOME_UNKNOWN(6, "outcome unknown: repeat with the same request id"),
    NOT_PERMITTED(7, "not permitted"),
    NO(8, "checked, and the answer is no"),
    PARTLY_DONE(9, "partly done: standard error says what is left"),
    NO_ROOM(10, "no capacity: no free seat, a limit reached, or the broker overloaded"),
    OUTPUT_LOST(11, "done, but the output could not be written in full"),
    FIRST_START_REFUSED(72, "a broker's first start was refused: the last line says why"),
    INTERRUPTED(130, "interrupted");

    private final int code;
    private final String meaning;

    ExitCode(int code, String meaning) {
        this.code = code;
        this.meaning = meaning;
    }

    public int code() {
        return code;
    }

    public String meaning() {
        return meaning;
    }

    /** Codes and meanings for the help, in order of code. */
    public static Map<String, String> forHelp() {
        Map<String, String> list = new LinkedHashMap<>();
        for (ExitCode exit : values()) {
            list.put(Integer.toString(exit.code), exit.meaning);
        }
        return list;
    }

    public static ExitCode of(CallFailedException.Details failure) {
        return failure.openRequest().isPresent()
                ? OUTCOME_UNKNOWN
                : of(failure.decisive().code());
    }

    /** Returns the exit code for the answer of a broker. */
    public static ExitCode of(Status.Code code) {
        return switch (code) {
            case OK -> DONE;
            case NOT_FOUND -> NOT_FOUND;
            case FAILED_PRECONDITION, ABORTED, ALREADY_EXISTS, OUT_OF_RANGE -> CONFLICT;
            case UNAVAILABLE, DEADLINE_EXCEEDED -> UNAVAILABLE;
            case PERMISSION_DENIED, UNAUTHENTICATED -> NOT_PERMITTED;
            case INVALID_ARGUMENT -> USAGE;
            case RESOURCE_EXHAUSTED -> NO_ROOM;
            case CANCELLED, UNKNOWN, UNIMPLEMENTED, INTERNAL, DATA_LOSS -> FAILED;
        };
    }
}
