package io.usher.node.nla;

import java.util.Locale;

/** Authentication has failed. Never retry by itself: each attempt may count towards locking the account. */
public final class NlaException extends Exception {

    private static final long serialVersionUID = 1L;

    /** What a user can do about it differs with each of these. */
    public enum Kind {
        WRONG_PASSWORD,
        PASSWORD_EXPIRED,
        /** Locked out, disabled or expired. */
        ACCOUNT_LOCKED,
        /** A policy forbids the logon, for example at this host or at this hour. */
        LOGON_DENIED,
        /** Windows answers NTLM this way for members of Protected Users. */
        ACCOUNT_RESTRICTED,
        /** The account's "Log On To" list lacks the workstation. */
        WORKSTATION_DENIED,
        /** The host or its domain takes only Kerberos. */
        NTLM_BLOCKED,
        /** The host has only protocol versions that are not safe. */
        OUTDATED_HOST,
        /** Anything that is not about the account. */
        FAILED
    }

    private final Kind kind;

    public NlaException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    static NlaException malformed(String expected) {
        return new NlaException(Kind.FAILED, "expected " + expected + " from the host, found other bytes");
    }

    /** Returns the meaning of a status code of Windows (MS-ERREF 2.3.1). */
    static NlaException ofStatus(int status) {
        return switch (status) {
            case 0xC0000064, 0xC000006A, 0xC000006D, 0x8009030C ->
                reported(Kind.WRONG_PASSWORD, "a wrong user name or password", status);
            // FreeRDP 3 sends the last error of an unrelated call, ERROR_MORE_DATA, when it refuses an NTLM response.
            case 0xC00700EA -> reported(Kind.WRONG_PASSWORD, "that it did not accept the password", status);
            case 0xC0000071, 0xC0000224 -> reported(Kind.PASSWORD_EXPIRED, "that the password has expired", status);
            case 0xC0000234 -> reported(Kind.ACCOUNT_LOCKED, "that the account is locked out", status);
            case 0xC0000072, 0xC0000193 ->
                reported(Kind.ACCOUNT_LOCKED, "that the account is disabled or has expired", status);
            case 0xC000006E ->
                reported(Kind.ACCOUNT_RESTRICTED, "an account restriction, such as Protected Users", status);
            case 0xC000006F -> reported(Kind.LOGON_DENIED, "that the account is outside its logon hours", status);
            case 0xC0000070 ->
                reported(Kind.WORKSTATION_DENIED, "that the account's \"Log On To\" list forbids it", status);
            case 0xC0000022, 0xC000015B -> reported(Kind.LOGON_DENIED, "that the account may not log on", status);
            case 0xC000005E -> reported(Kind.FAILED, "that it reaches no domain controller", status);
            case 0xC0000418, 0x80090302 -> reported(Kind.NTLM_BLOCKED, "that NTLM is blocked", status);
            default -> reported(Kind.FAILED, "an error", status);
        };
    }

    private static NlaException reported(Kind kind, String what, int status) {
        return new NlaException(kind, String.format(Locale.ROOT, "the host reports %s (0x%08X)", what, status));
    }

    public Kind kind() {
        return kind;
    }
}
