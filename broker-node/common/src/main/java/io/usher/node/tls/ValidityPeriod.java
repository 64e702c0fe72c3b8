package io.usher.node.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Names the clock when a server's certificate is outside its validity period; the JDK only gives a date. */
public final class ValidityPeriod {

    /** Begins the message, as it does that of the JDK. */
    public static final String FAILED = "validity check failed";

    private ValidityPeriod() {}

    /**
     * Checks the dates of a server's own certificate, and nothing else.
     *
     * @throws CertificateException with both times, and what to do
     */
    public static void check(X509Certificate[] chain, Instant now) throws CertificateException {
        Instant begin = chain[0].getNotBefore().toInstant();
        Instant end = chain[0].getNotAfter().toInstant();
        if (now.isBefore(begin) || now.isAfter(end)) {
            throw new CertificateException(FAILED + ": the server's certificate is valid from " + begin + " to " + end
                    + ", and this machine's clock shows " + now.truncatedTo(ChronoUnit.SECONDS)
                    + "; correct the clock if it is wrong, or else check the server's clock and certificate");
        }
    }
}
