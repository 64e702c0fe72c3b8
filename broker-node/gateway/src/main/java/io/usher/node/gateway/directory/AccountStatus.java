package io.usher.node.gateway.directory;

import com.unboundid.ldap.sdk.Entry;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * How directories mark an account that an administrator has closed. A lockout after wrong passwords does not count,
 * since anyone can cause one.
 */
final class AccountStatus {
    private static final String CONTROL = "userAccountControl";
    private static final String EXPIRES = "accountExpires";
    /** 389 Directory Server and FreeIPA. */
    private static final String LOCK = "nsAccountLock";
    /** The password policy of OpenLDAP. */
    private static final String LOCKED_TIME = "pwdAccountLockedTime";

    /** RFC 2307: the first day on which the account is invalid, counted from 1970; -1 for none. */
    private static final String SHADOW_EXPIRE = "shadowExpire";

    private static final String PRINCIPAL_EXPIRATION = "krbPrincipalExpiration";
    static final String PASSWORD_EXPIRATION = "krbPasswordExpiration";

    static final List<String> ATTRIBUTES =
            List.of(CONTROL, EXPIRES, LOCK, LOCKED_TIME, SHADOW_EXPIRE, PRINCIPAL_EXPIRATION, "objectClass");

    private static final long DISABLED = 0x2;
    private static final String LOCKED_FOR_GOOD = "000001010000Z";
    /** Active Directory counts in steps of 100 ns from 1601. */
    private static final Instant WINDOWS_EPOCH = Instant.parse("1601-01-01T00:00:00Z");

    private static final long STEPS_A_SECOND = 10_000_000;

    private AccountStatus() {}

    static boolean isClosed(Entry entry, Instant now) {
        long expires = number(entry, EXPIRES);
        return (number(entry, CONTROL) & DISABLED) != 0
                || (expires > 0
                        && WINDOWS_EPOCH.plusSeconds(expires / STEPS_A_SECOND).isBefore(now))
                || "true".equalsIgnoreCase(entry.getAttributeValue(LOCK))
                || hasShadowExpired(entry, now)
                || hasPassedInFreeIpa(entry, PRINCIPAL_EXPIRATION, now)
                || LOCKED_FOR_GOOD.equals(entry.getAttributeValue(LOCKED_TIME));
    }

    /** Servers leave this check to their clients, and accept the bind. */
    static boolean hasShadowExpired(Entry entry, Instant now) {
        long day = Objects.requireNonNullElse(entry.getAttributeValueAsLong(SHADOW_EXPIRE), -1L);
        return day >= 0 && day <= LocalDate.ofInstant(now, ZoneOffset.UTC).toEpochDay();
    }

    static boolean hasExpiredPassword(Entry entry, Instant now) {
        return hasPassedInFreeIpa(entry, PASSWORD_EXPIRATION, now);
    }

    /** Elsewhere these attributes belong to a Kerberos key, which is not what a bind checks. */
    private static boolean hasPassedInFreeIpa(Entry entry, String attribute, Instant now) {
        return entry.hasObjectClass("ipaObject")
                && Optional.ofNullable(entry.getAttributeValueAsDate(attribute))
                        .filter(time -> !time.toInstant().isAfter(now))
                        .isPresent();
    }

    private static long number(Entry entry, String attribute) {
        return Objects.requireNonNullElse(entry.getAttributeValueAsLong(attribute), 0L);
    }
}
