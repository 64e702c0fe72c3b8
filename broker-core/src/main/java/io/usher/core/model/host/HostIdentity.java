package io.usher.core.model.host;

import java.util.regex.Pattern;

/**
 * What an RDP server presents before it receives any credentials.
 *
 * @param certificate SHA-256 of its certificate, in hexadecimal; empty if it offers no TLS 1.2 or later
 * @param nla whether it chooses Network Level Authentication
 */
public record HostIdentity(String certificate, boolean nla) {
    private static final Pattern SHA_256 = Pattern.compile("([0-9a-f]{64})?");

    public HostIdentity {
        if (!SHA_256.matcher(certificate).matches()) {
            throw new IllegalArgumentException("certificate must be 64 hexadecimal digits in lower case, or empty");
        }
    }

    /** Whether it lacks TLS or NLA that the earlier identity had. */
    public boolean isDowngradeOf(HostIdentity earlier) {
        return (earlier.nla && !nla) || (certificate.isEmpty() && !earlier.certificate.isEmpty());
    }
}
