package io.usher.node.agent.logon;

import java.io.IOException;

/** Checks the passwords of a host's accounts. A call may take long. */
public interface Passwords {

    /** What a host says to a password. */
    sealed interface Verdict {}

    /**
     * The password is right, and the account may log on now.
     *
     * @param account the name that it logs on with
     */
    record Accepted(String account) implements Verdict {}

    /** The password is wrong, or the account may not log on. */
    record Refused() implements Verdict {}

    /**
     * The password is right, but has to be changed.
     *
     * @param refusal why the new password was not taken; empty if there was none
     */
    record Expired(String refusal) implements Verdict {}

    /**
     * Checks a password.
     *
     * @param newPassword replaces the password if that is right and has expired; empty for none
     */
    Verdict check(String account, String password, String newPassword) throws IOException;

    /** Whether the host would refuse the account now, whatever the password. */
    boolean denies(String account) throws IOException;
}
