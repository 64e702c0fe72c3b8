package io.usher.node.gateway.directory;

import java.util.Arrays;
import java.util.Optional;

/** Active Directory has refused a bind because of a restriction on the account. */
public final class RestrictedAccountException extends DirectoryException {
    private static final long serialVersionUID = 1L;

    /** The restrictions, each with its Win32 error code (MS-ERREF 2.2). */
    public enum Restriction {
        /** Unlike the others, this may be the answer to a wrong password too. */
        ACCOUNT("52f", "the account is restricted; members of Protected Users cannot bind with a password"),
        HOURS("530", "the account is outside its logon hours"),
        WORKSTATION("531", "the account's \"Log On To\" list lacks the domain controller");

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
    }

    private final Restriction restriction;

    RestrictedAccountException(String account, Restriction restriction) {
        super("the directory refused " + account + ": " + restriction.cause + " (data " + restriction.code + ")");
        this.restriction = restriction;
    }

    /** Returns which restriction applies. */
    public Restriction restriction() {
        return restriction;
    }
}
