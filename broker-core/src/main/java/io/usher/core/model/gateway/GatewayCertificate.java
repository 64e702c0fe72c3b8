package io.usher.core.model.gateway;

import io.usher.core.model.LogTime;
import java.time.Duration;

/** The validity of one of a gateway's certificates. */
public record GatewayCertificate(CertificateUse use, LogTime notBefore, LogTime notAfter) {

    private static final long MAX_WARNING_MILLIS = Duration.ofDays(30).toMillis();

    /** Automatic renewal begins with a third of the lifetime left, so with a quarter left it has been failing. */
    private static final int WARNING_FRACTION = 4;

    /** Whether it has expired, or needs attention soon. */
    public boolean isExpiring(LogTime now) {
        long lifetime = notAfter.epochMillis() - notBefore.epochMillis();
        return notAfter.epochMillis() - now.epochMillis() < Math.min(MAX_WARNING_MILLIS, lifetime / WARNING_FRACTION);
    }
}
