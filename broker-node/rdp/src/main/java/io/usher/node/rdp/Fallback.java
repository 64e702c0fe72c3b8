package io.usher.node.rdp;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Finds another session for a client whose host has failed before its first response. Must not block. */
public interface Fallback {

    /** How long each address of the host may take to accept the connection. */
    Duration connectTimeout();

    /** Reports the failure, and returns whether {@link #redirect} may be called. */
    CompletionStage<Boolean> failed(Throwable cause);

    /** Decides about the client again. */
    CompletionStage<Direction> redirect();
}
