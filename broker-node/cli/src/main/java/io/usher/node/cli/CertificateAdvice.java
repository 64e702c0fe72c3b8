package io.usher.node.cli;

import io.usher.client.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What to do when a broker and this program do not accept each other's certificates: another broker would not help. */
public final class CertificateAdvice {

    /** Keyed by fragments of the JDK's messages, because gRPC does not pass on the exception types. */
    private static final Map<String, String> BY_MESSAGE = Map.of(
            "No subject alternative",
            "use a name or address from the certificate of the broker, or issue a certificate for this one",
            "No name matching",
            "use a name or address from the certificate of the broker, or issue a certificate for this one",
            "validity check failed",
            "compare the clocks, and issue the broker a new certificate if its own has expired",
            "Path does not chain",
            "specify the CA of the broker's certificate with --ca",
            "unable to find valid certification path",
            "specify the CA of the broker's certificate with --ca",
            "was revoked",
            "the key of this broker may have been stolen: use another broker, and inform an administrator of the site",
            "not an SSL/TLS record",
            "the broker does not use TLS: omit --ca, --cert, --key and --tls, also in the environment",
            "Received fatal alert: ",
            "present a valid certificate from a CA that the broker trusts, with --cert and --key");

    private CertificateAdvice() {}

    /** Returns the advice for the first failure that concerns certificates. */
    public static Optional<String> about(List<Failure> failures) {
        return failures.stream()
                .flatMap(failure -> BY_MESSAGE.entrySet().stream()
                        .filter(known -> failure.message().contains(known.getKey()))
                        .map(Map.Entry::getValue))
                .findFirst();
    }
}
