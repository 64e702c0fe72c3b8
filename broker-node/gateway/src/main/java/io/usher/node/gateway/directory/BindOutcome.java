package io.usher.node.gateway.directory;

import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPResult;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.controls.PasswordExpiredControl;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ErrorType;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ResponseControl;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10WarningType;
import java.util.regex.Pattern;

/** What a server says to a password. It reports expiry only for the right one. */
enum BindOutcome {
    ACCEPTED,
    REFUSED,
    /** The connection is bound, and should be used to change the password. */
    MUST_CHANGE,
    /** Active Directory does not bind, but takes the old and a new password from another account. */
    MUST_CHANGE_UNBOUND,
    /** Only an administrator can set a new password. */
    EXPIRED;

    /** ERROR_PASSWORD_EXPIRED and ERROR_PASSWORD_MUST_CHANGE. */
    private static final Pattern EXPIRED_IN_ACTIVE_DIRECTORY = Pattern.compile("\\bdata (532|773)\\b");

    /** Reads a bind that has succeeded, or that was refused because of the account. */
    static BindOutcome of(LDAPResult result) throws LDAPException {
        var policy = DraftBeheraLDAPPasswordPolicy10ResponseControl.get(result);
        boolean isMarked = PasswordExpiredControl.get(result) != null;
        if (result.getResultCode().equals(ResultCode.SUCCESS)) {
            return isMarked || (policy != null && (policy.getErrorType() != null || hasGraceLeft(policy)))
                    ? MUST_CHANGE
                    : ACCEPTED;
        }
        if (EXPIRED_IN_ACTIVE_DIRECTORY
                .matcher(String.valueOf(result.getDiagnosticMessage()))
                .find()) {
            return MUST_CHANGE_UNBOUND;
        }
        return policy != null && policy.getErrorType() == DraftBeheraLDAPPasswordPolicy10ErrorType.PASSWORD_EXPIRED
                ? EXPIRED
                : REFUSED;
    }

    /** OpenLDAP tells this only if it is configured to. */
    static boolean isLocked(LDAPResult result) throws LDAPException {
        var policy = DraftBeheraLDAPPasswordPolicy10ResponseControl.get(result);
        return policy != null && policy.getErrorType() == DraftBeheraLDAPPasswordPolicy10ErrorType.ACCOUNT_LOCKED;
    }

    /** The change takes another bind, so the last one that an expired password is allowed has to sign the user in. */
    private static boolean hasGraceLeft(DraftBeheraLDAPPasswordPolicy10ResponseControl policy) {
        return policy.getWarningType() == DraftBeheraLDAPPasswordPolicy10WarningType.GRACE_LOGINS_REMAINING
                && policy.getWarningValue() > 0;
    }
}
