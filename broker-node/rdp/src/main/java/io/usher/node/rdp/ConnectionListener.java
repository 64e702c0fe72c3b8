package io.usher.node.rdp;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Follows the connection of a client that was routed to a session. Its methods must not block. */
@FunctionalInterface
public interface ConnectionListener {

    /**
     * Whether to skip the connection attempt when the client's turn has come, because the session host is known not to
     * answer.
     */
    default CompletionStage<Boolean> isInVain() {
        return CompletableFuture.completedFuture(false);
    }

    /** Empty if the client is refused when its session host fails. */
    default Optional<Fallback> fallback() {
        return Optional.empty();
    }

    /** Completes when the gateway has to close the connection, as when an administrator disconnects the user. */
    default CompletionStage<Void> end() {
        return new CompletableFuture<>();
    }

    /** Fails if the connection with these ends does not lead to the real session host. Nothing is sent before. */
    default CompletionStage<Void> verify(InetSocketAddress local, InetSocketAddress sessionHost) {
        return CompletableFuture.completedFuture(null);
    }

    /** The session host has accepted the connection that relays the client, which has these ends. */
    default void reached(InetSocketAddress local, InetSocketAddress sessionHost) {}

    /** A session host on the route has answered. */
    default void answered() {}

    /** Whether the client is a portal, whose handshake is known to be short. */
    default boolean isPortal() {
        return false;
    }

    /** The session host has got past TLS and NLA, so the client shows a logon window or a desktop. */
    default void showsScreen() {}

    /**
     * No session host on the route accepted the connection or answered, although the client waited for long. Called
     * once at most.
     */
    default void foundNobody() {}

    /**
     * The client's connection has ended. Called once, after all other methods.
     *
     * @param wasAnswered whether the session host had answered; if not, no session will come of the connection
     */
    void left(boolean wasAnswered);
}
