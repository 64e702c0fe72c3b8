package io.usher.node.agent.logon;

import java.util.concurrent.CompletableFuture;

/** The certificate that a session host shows. */
public interface ServerCertificate {

    /** Returns its SHA-256. Does not block. */
    CompletableFuture<byte[]> sha256();

    /** Returns the name or address of the session host. */
    default String host() {
        return "localhost";
    }
}
