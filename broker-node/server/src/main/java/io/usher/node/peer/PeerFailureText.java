package io.usher.node.peer;

import com.google.common.base.Throwables;
import io.grpc.Status;
import io.usher.node.wire.Sockets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Explains to an administrator why another broker did not answer; the usual causes are the network or a certificate.
 */
public final class PeerFailureText {

    private static final String AUTHORITY = "its certificate was issued by a CA that is not in peer-tls.ca of this"
            + " broker: all brokers of a site need certificates from the same CA";

    /** Causes by the JDK's message texts, since the JDK has no exception types for them. */
    private static final Map<String, String> BY_MESSAGE = Map.of(
            "Path does not chain", AUTHORITY,
            "unable to find valid certification path", AUTHORITY,
            "No subject alternative", "its certificate is not for this address",
            "No name matching", "its certificate is not for this address",
            "validity check failed", "its certificate has expired, or the clock of one of the two machines is wrong",
            "was revoked", "its certificate was revoked",
            "not an SSL/TLS record", "it does not use TLS between brokers, and this broker does",
            "Received fatal alert: ",
                    "it rejects the certificate of this broker: its peer-tls.ca must contain the issuing CA");

    private PeerFailureText() {}

    /** The cause, worded to follow the broker's name. */
    public static String why(Throwable failure) {
        List<Throwable> chain = Throwables.getCausalChain(failure);
        String all = chain.stream().map(String::valueOf).collect(Collectors.joining("\n"));
        Optional<String> known = BY_MESSAGE.entrySet().stream()
                .filter(entry -> all.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
        return known.orElseGet(() -> plain(Status.fromThrowable(failure)));
    }

    private static String plain(Status status) {
        String description = Objects.requireNonNullElse(status.getDescription(), "");
        // gRPC's own text "io exception" says nothing; the message of the system error does.
        String detail = description.startsWith("io exception") && status.getCause() != null
                ? Sockets.errorMessage(status.getCause())
                : description;
        return switch (status.getCode()) {
            case UNAVAILABLE -> "cannot be reached: " + detail;
            case DEADLINE_EXCEEDED -> "does not answer in time";
            case UNIMPLEMENTED -> "runs a release that does not support this call: install this release there";
            default -> status.getCode() + ": " + detail;
        };
    }
}
