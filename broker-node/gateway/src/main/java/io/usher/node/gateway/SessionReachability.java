package io.usher.node.gateway;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Delays a reconnect whose ticket would lead to a gateway that has just failed. */
public interface SessionReachability {

    /** For a gateway that proxies no agentless hosts, and so does not know who does. */
    SessionReachability ALWAYS = session -> CompletableFuture.completedFuture(null);

    /** Completes when a ticket for the session is worth requesting, within a few seconds. It never fails. */
    CompletionStage<Void> await(String session);
}
