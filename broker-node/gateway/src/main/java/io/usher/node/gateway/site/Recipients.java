package io.usher.node.gateway.site;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Iterables;
import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import io.usher.node.tls.TrustSource;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The servers for which a user's secret was given, and the CAs that vouched for them then. An administrator who adds a
 * server or a CA later must not receive the secret.
 *
 * @param text short fingerprints, since they are kept in a cookie
 */
public record Recipients(String text) {

    /** Of each kind. Further servers and CAs do not get the secret again. */
    private static final int MAX_FINGERPRINTS = 12;

    private static final int FINGERPRINT_BYTES = 12;
    private static final Pattern CERTIFICATE = Pattern.compile("-----BEGIN[^-]+-----[^-]+-----END[^-]+-----");
    /** Only root on the gateway can change these. */
    private static final String CAS_OF_JDK = "jdk";

    private static final String CAS_IN_FILE = "file";

    static Recipients of(List<URI> servers, Optional<TrustSource> authorities) {
        List<String> urls =
                servers.stream().map(URI::toString).map(Recipients::fingerprint).toList();
        List<String> cas = authorities
                .map(source -> source instanceof TrustSource.Inline inline
                        ? certificates(inline).map(Recipients::fingerprint).toList()
                        : List.of(CAS_IN_FILE))
                .orElse(List.of(CAS_OF_JDK));
        // The first covers them all, so that two texts are equal only for the same servers and CAs.
        return new Recipients(String.join(
                " ",
                Iterables.concat(
                        List.of(fingerprint(urls + "" + cas)),
                        Iterables.limit(urls, MAX_FINGERPRINTS),
                        Iterables.limit(cas, MAX_FINGERPRINTS))));
    }

    /** Returns those of the servers that may get the secret. */
    List<URI> among(List<URI> servers) {
        return servers.stream()
                .filter(server -> has(fingerprint(server.toString())))
                .toList();
    }

    /** Whether any of the CAs that vouched for the servers is still at hand. */
    boolean canVerifyWith(Optional<TrustSource> present) {
        return has(CAS_OF_JDK) || among(present).isPresent();
    }

    /** Returns the CAs to verify the servers with; empty for those of the JDK. */
    Optional<TrustSource> among(Optional<TrustSource> present) {
        if (!(present.orElse(null) instanceof TrustSource.Inline inline)) {
            return present.filter(file -> has(CAS_IN_FILE));
        }
        return certificates(inline)
                .filter(certificate -> has(fingerprint(certificate)))
                .reduce((one, other) -> one + "\n" + other)
                .map(pem -> new TrustSource.Inline(inline.key(), pem + "\n"));
    }

    private boolean has(String fingerprint) {
        return List.of(text.split(" ")).contains(fingerprint);
    }

    private static Stream<String> certificates(TrustSource.Inline inline) {
        return CERTIFICATE.matcher(inline.pem()).results().map(MatchResult::group);
    }

    private static String fingerprint(String value) {
        byte[] hash = Hashing.sha256()
                .hashString(CharMatcher.whitespace().removeFrom(value), StandardCharsets.UTF_8)
                .asBytes();
        return BaseEncoding.base64Url().encode(hash, 0, FINGERPRINT_BYTES);
    }
}
