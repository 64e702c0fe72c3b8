package io.usher.node.cli;

import io.usher.client.CallFailedException;
import io.usher.client.Failure;
import io.usher.client.Failure.FieldFault;
import io.usher.node.config.Address;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A failed call in words: {@code error: <what>; <why> [REASON]; <what to do>}, and a line for each detail. */
public final class FailureText {
    /** The metadata of these adds only etags, or counts of 0. */
    private static final Set<String> TOLD_IN_FULL = Set.of("ETAG_MISMATCH", "POOL_IN_USE", "FOLDER_NOT_EMPTY");

    private static final String ADVICE = "; ";

    private FailureText() {}

    /**
     * Returns the error message for a failed call.
     *
     * @param namesAuthority whether the command names the CA of the brokers' certificates
     */
    public static String of(CallFailedException.Details failure, boolean namesAuthority) {
        StringBuilder text = new StringBuilder("error: ")
                .append(what(failure))
                .append("; ")
                .append(why(failure))
                .append("; ")
                .append(toDo(failure, namesAuthority));
        for (FieldFault fault : failure.decisive().fields()) {
            text.append(System.lineSeparator())
                    .append("  ")
                    .append(fault.field())
                    .append(": ")
                    .append(fault.description());
        }
        if (failure.decisive().reason().filter(TOLD_IN_FULL::contains).isPresent()) {
            return text.toString();
        }
        failure.decisive().metadata().forEach((key, value) -> {
            // Metadata repeats the variable parts of the message for programs; people need only what is missing there.
            if (!says(failure.decisive().message(), value)) {
                text.append(System.lineSeparator())
                        .append("  ")
                        .append(key)
                        .append(": ")
                        .append(value);
            }
        });
        return text.toString();
    }

    /** Whether the message has the value as a word: "decisions/41-0" does not contain the 1 of "full: 1". */
    private static boolean says(String message, String value) {
        return Pattern.compile("(?<![\\w-])" + Pattern.quote(value) + "(?![\\w-])")
                .matcher(message)
                .find();
    }

    private static String what(CallFailedException.Details failure) {
        if (failure.decisive().reason().equals(Optional.of("WAIT_TIMED_OUT"))) {
            return "the wait ended without a session";
        }
        String begin = failure.openRequest().isPresent() ? "the outcome is unknown: " : "cannot ";
        String operation = operation(failure.method());
        // The name of an object says what it is: "delete pools/office" rather than "delete pool pools/office".
        String verb = failure.method().startsWith("Control")
                ? "change logons of"
                : operation.substring(0, Math.max(0, operation.indexOf(' ')));
        return failure.subject().contains("/") ? begin + verb + " " + failure.subject() : begin + operation;
    }

    /** {@code CreatePool} reads {@code create pool}. */
    private static String operation(String method) {
        if (method.equals("WatchAssignment")) {
            return "wait for a seat";
        }
        return method.replaceAll("([a-z])([A-Z])", "$1 $2").toLowerCase(Locale.ROOT);
    }

    /** The cause alone. */
    public static String why(CallFailedException.Details failure) {
        Failure decisive = failure.decisive();
        if (decisive.reason().isPresent()) {
            String message = decisive.message().isEmpty() ? "the broker refused it" : decisive.message();
            String reason = decisive.reason().get();
            return message.substring(0, endOfCause(message)) + " [" + reason + "]";
        }
        return failure.failures().stream().map(FailureText::withoutReason).collect(Collectors.joining(", "));
    }

    /** Messages of brokers end with what to do. */
    private static int endOfCause(String message) {
        int end = message.lastIndexOf(ADVICE);
        return end < 0 ? message.length() : end;
    }

    /** What the broker says that can be done, unless this command line knows the command for it. */
    private static Optional<String> advice(String reason, String message) {
        int end = endOfCause(message);
        return Advice.about(reason)
                .or(() -> Optional.of(message)
                        .filter(text -> end < text.length())
                        .map(text -> text.substring(end + ADVICE.length())));
    }

    private static String withoutReason(Failure failure) {
        String server = failure.server();
        return switch (failure.code()) {
            case DEADLINE_EXCEEDED -> server + " did not answer in time";
            case UNAVAILABLE ->
                failure.departed()
                        ? "the connection to " + server + " was lost: " + failure.message()
                        : server + " cannot be reached: " + failure.message();
            default ->
                server + " answered " + failure.code() + (failure.message().isEmpty() ? "" : ": " + failure.message());
        };
    }

    private static String toDo(CallFailedException.Details failure, boolean namesAuthority) {
        if (failure.openRequest().isPresent()) {
            return "repeat the command with --request-id "
                    + failure.openRequest().get() + ", so that it is not done twice";
        }
        Failure decisive = failure.decisive();
        Optional<String> advice = decisive.reason().isPresent()
                ? decisive.reason().flatMap(reason -> advice(reason, decisive.message()))
                : CertificateAdvice.about(failure.failures());
        return advice.orElseGet(() -> switch (decisive.code()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED ->
                (!namesAuthority && isClosedAtOnce(failure.failures())
                                ? "if the broker uses TLS, add --ca FILE, or --tls for a public CA; otherwise "
                                : "")
                        + "check that a broker is running there, or specify others with --server"
                        + (!namesAuthority && beyondLoopback(failure.failures())
                                ? " (a remote broker needs --ca)"
                                : "");
            case UNAUTHENTICATED, PERMISSION_DENIED -> "check --cert and --key, or ask an administrator of the site";
            case UNIMPLEMENTED -> "the broker runs a different version: see 'usher cluster status -o wide'";
            case INTERNAL, UNKNOWN, DATA_LOSS -> "see the log of the broker";
            default -> "run it again with -v to see more";
        });
    }

    /** What a client without TLS sees of a server with it. */
    private static boolean isClosedAtOnce(List<Failure> failures) {
        return failures.stream()
                .map(Failure::message)
                .anyMatch(message ->
                        message.contains("Network closed for unknown reason") || message.contains("Connection reset"));
    }

    private static boolean beyondLoopback(List<Failure> failures) {
        return failures.stream()
                .map(failure -> Address.parseOrSocket(failure.server()))
                .anyMatch(server -> !server.isLoopback());
    }
}
