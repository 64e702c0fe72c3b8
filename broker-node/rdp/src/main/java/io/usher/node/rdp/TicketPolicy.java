package io.usher.node.rdp;

import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Decides which tickets admit a client. Called by several threads, and must not block; the answer may come later. */
@FunctionalInterface
public interface TicketPolicy {

    /**
     * Decides about one client. If the answer fails, or does not come within the listener's time limit, the client is
     * refused.
     *
     * @param token the token that the client sent, unchecked, printable ASCII
     * @param client address of the client
     */
    CompletionStage<Admission> admit(String token, InetSocketAddress client);

    /** See {@link ConnectionListener#verify}. */
    default CompletionStage<Void> verify(InetSocketAddress local, InetSocketAddress sessionHost) {
        return CompletableFuture.completedFuture(null);
    }

    /** Called with a token that was not checked, because the session host does not answer. */
    default void turnedAway(String token) {}
}
