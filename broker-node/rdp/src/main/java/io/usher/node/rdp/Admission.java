package io.usher.node.rdp;

import java.nio.file.Path;
import java.util.Optional;

/** The decision whether a client may enter a host. */
public sealed interface Admission {

    /**
     * The client may enter.
     *
     * @param session session that it enters, for the log
     * @param listener is notified of the state of the connection
     */
    record Admitted(String session, ConnectionListener listener) implements Admission {}

    /**
     * The client goes to an RDP server at a Unix socket instead of the session host.
     *
     * @param session session that it sees, for the log
     * @param token the routing token that the server gets; empty for none
     */
    record ToSocket(String session, Path socket, Optional<String> token, ConnectionListener listener)
            implements Admission {}

    /**
     * The client may not enter.
     *
     * @param reason stable name of the reason, for the log and the counters, one of a small fixed set; never holds the
     *     token
     */
    record Refused(Reason reason) implements Admission {}
}
