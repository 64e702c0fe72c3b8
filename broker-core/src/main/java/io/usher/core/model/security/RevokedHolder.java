package io.usher.core.model.security;

import io.usher.core.model.Identifier;
import io.usher.core.model.LogTime;
import java.time.Duration;
import java.util.Collection;

/**
 * A machine or person whose certificates are revoked: all that were issued up to a certain time.
 *
 * @param name as the role table has it, such as cn:h1
 * @param unit what the certificates are for, such as ou:agents: a person may have the name of a host. For one login of
 *     a person it is {@link #unitOfLogin}.
 * @param until certificates issued after this time are valid
 */
public record RevokedHolder(String name, String unit, LogTime until) {

    /** The maximum lifetime of a certificate from the site's CA; older revocations can be dropped. */
    private static final Duration LONGEST = Duration.ofDays(91);

    private static final String LOGIN = "key:";

    public RevokedHolder {
        Identifier.requireText("name", name, Origin.MAX_IDENTITY);
        Identifier.requireText("unit", unit, Origin.MAX_IDENTITY);
    }

    /** The revocation of a machine or person. */
    public static RevokedHolder of(JoinPurpose purpose, String commonName, LogTime until) {
        return new RevokedHolder("cn:" + commonName, purpose.unit(), until);
    }

    /** The unit that only the certificates for one key of a person have. */
    public static String unitOfLogin(String keySha256) {
        return LOGIN + keySha256;
    }

    /** Whether a unit is one of {@link #unitOfLogin}. */
    public static boolean isUnitOfLogin(String unit) {
        return unit.startsWith(LOGIN);
    }

    /** Whether both are about the same machine or person. */
    public boolean isSame(RevokedHolder other) {
        return name.equals(other.name) && unit.equals(other.unit);
    }

    public boolean isOver(LogTime now) {
        // A sum would be cut off if a clock is wildly wrong.
        return now.epochMillis() - until.epochMillis() >= LONGEST.toMillis();
    }

    /** Whether a certificate with these names is revoked. */
    boolean covers(Collection<String> names, LogTime issued) {
        return covers(issued) && names.contains(name) && names.contains(unit);
    }

    /** Whether a certificate of this holder is revoked. Certificates have no fractions of seconds. */
    public boolean covers(LogTime issued) {
        return issued.epochMillis() / 1000 <= until.epochMillis() / 1000;
    }

    /** The earliest time of issue that is not revoked. */
    public LogTime firstValid() {
        return until.plus(Duration.ofMillis(1000 - until.epochMillis() % 1000));
    }
}
