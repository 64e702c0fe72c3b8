package io.usher.node.agent.logon;

import java.io.IOException;
import java.util.Optional;

/** Checks the passwords of a host's accounts. A call may take long. */
public interface Passwords {

    /** Returns the name that the account logs on with, if the password is right and the account may log on now. */
    Optional<String> check(String account, String password) throws IOException;
}
