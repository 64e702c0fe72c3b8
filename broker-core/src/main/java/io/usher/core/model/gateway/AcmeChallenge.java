package io.usher.core.model.gateway;

import io.usher.core.model.LogTime;
import io.usher.core.model.security.JoinToken;
import java.util.regex.Pattern;

/**
 * What every portal behind a name shows to an ACME CA while it validates that name (RFC 8737). Nothing in it is secret.
 *
 * @param name a DNS name in lower case
 * @param digest SHA-256 of the key authorization, in hexadecimal
 */
public record AcmeChallenge(String name, String digest, LogTime ends) {

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,252}");

    public AcmeChallenge {
        requireName(name);
        JoinToken.requireHash(digest);
    }

    /** Returns the name if a challenge can have it. */
    public static String requireName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("must be a DNS name in lower case, such as desk.example");
        }
        return name;
    }

    public boolean isOver(LogTime now) {
        return now.compareTo(ends) >= 0;
    }
}
