package io.usher.node.gateway.directory;

import java.util.Arrays;
import java.util.Optional;

/** A restriction on an account for which Active Directory refuses a bind, with its Win32 code (MS-ERREF 2.2). */
public enum Restriction {
    /** Unlike the others, this may be the answer to a wrong password too. */
    ACCOUNT("52f", "the account is restricted; members of Protected Users cannot bind with a password"),
    HOURS("530", "the account is outside its logon hours"),
    WORKSTATION("531", "the account's \"Log On To\" list lacks the domain controller"),
    DISABLED("533", "the account is disabled"),
    EXPIRED("701", "the account has expired"),
    LOCKED("775", "the account is locked");

    private final String code;
    private final String cause;

    Restriction(String code, String cause) {
        this.code = code;
        this.cause = cause;
    }

    static Optional<Restriction> of(String diagnosticMessage) {
        return Arrays.stream(values())
                .filter(restriction -> diagnosticMessage.contains("data " + restriction.code + ","))
                .findFirst();
    }

    String describe() {
        return cause + " (data " + code + ")";
    }
}
