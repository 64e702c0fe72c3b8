package io.usher.node.rdp;

import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;

/** Decides where a client goes. Called by several threads, and must not block; the answer may come later. */
@FunctionalInterface
public interface Router {

    /**
     * Decides about one client. If the answer fails, or does not come within the listener's time limit, the client is
     * refused.
     *
     * @param routing the routing data that the client sent, unchecked
     * @param client address of the client
     */
    CompletionStage<Direction> direct(Routing routing, InetSocketAddress client);
}
