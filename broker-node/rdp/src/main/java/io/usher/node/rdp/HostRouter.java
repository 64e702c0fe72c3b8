package io.usher.node.rdp;

import io.usher.node.wire.HostNames;
import io.usher.node.wire.Sockets;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Routes clients at the RDP listener of a host: a client with a ticket that the ticket policy accepts goes to the
 * session host behind it, without the ticket, which is then used up. While the session host does not answer, no client
 * is admitted: the policy is notified of the attempt, and can have the user sent to another host.
 */
public final class HostRouter implements Router {
    private final InetSocketAddress sessionHost;
    private final TicketPolicy policy;
    private final Duration timeout;
    /**
     * The session host has refused a client or not answered it, and has not answered since. Only then is it probed,
     * since xrdp starts a process each time.
     */
    private volatile boolean isDown;

    private CompletableFuture<Boolean> trial = CompletableFuture.completedFuture(true);

    /**
     * Creates a router.
     *
     * @param sessionHost if unresolved, its name is resolved for each client
     * @param timeout how long the session host may take to answer a probe
     */
    public HostRouter(InetSocketAddress sessionHost, TicketPolicy policy, Duration timeout) {
        this.sessionHost = sessionHost;
        this.policy = policy;
        this.timeout = timeout;
    }

    @Override
    public CompletionStage<Direction> direct(Routing routing, InetSocketAddress client) {
        if (!(routing instanceof Routing.Token token)) {
            return CompletableFuture.completedFuture(new Direction.Away(GatewayReason.NO_TICKET, ""));
        }
        if (!isDown) {
            return admit(token, client);
        }
        return tried().thenCompose(works -> works ? admit(token, client) : turnAway(token));
    }

    private CompletionStage<Direction> turnAway(Routing.Token token) {
        policy.turnedAway(token.text());
        return CompletableFuture.completedFuture(new Direction.Away(GatewayReason.SESSION_HOST_DOWN, ""));
    }

    private CompletionStage<Direction> admit(Routing.Token token, InetSocketAddress client) {
        return HostNames.resolveLater(sessionHost)
                .thenCompose(addresses -> addresses.isEmpty()
                        ? turnAway(token)
                        : policy.admit(token.text(), client).thenApply(admission -> direction(admission, addresses)));
    }

    private Direction direction(Admission admission, List<InetSocketAddress> addresses) {
        if (admission instanceof Admission.Admitted admitted) {
            return new Direction.To(
                    admitted.session(),
                    new Direction.Way(addresses, Optional.empty()),
                    new Witness(admitted.listener()));
        }
        if (admission instanceof Admission.ToSocket local) {
            Direction.Way way = new Direction.Way(List.of(Sockets.at(local.socket())), local.token());
            return new Direction.To(local.session(), way, local.listener());
        }
        return new Direction.Away(((Admission.Refused) admission).reason(), "");
    }

    /** Clients that arrive together share one probe, since xrdp accepts few connections at a time. */
    private synchronized CompletionStage<Boolean> tried() {
        if (trial.isDone()) {
            trial = HostProbe.of(sessionHost, timeout).thenApply(works -> {
                isDown = !works;
                return works;
            });
        }
        return trial;
    }

    /** Learns from each client's connection whether the session host answers. */
    private final class Witness implements ConnectionListener {
        private final ConnectionListener own;

        Witness(ConnectionListener own) {
            this.own = own;
        }

        @Override
        public CompletionStage<Boolean> isInVain() {
            return isDown ? tried().thenApply(works -> !works) : CompletableFuture.completedFuture(false);
        }

        @Override
        public CompletionStage<Void> end() {
            return own.end();
        }

        @Override
        public CompletionStage<Void> verify(InetSocketAddress local, InetSocketAddress remote) {
            return policy.verify(local, remote);
        }

        @Override
        public void reached(InetSocketAddress local, InetSocketAddress remote) {
            own.reached(local, remote);
        }

        @Override
        public void answered() {
            isDown = false;
            own.answered();
        }

        @Override
        public boolean isPortal() {
            return own.isPortal();
        }

        @Override
        public void showsScreen() {
            own.showsScreen();
        }

        @Override
        public void foundNobody() {
            isDown = true;
            own.foundNobody();
        }

        @Override
        public void left(boolean wasAnswered) {
            own.left(wasAnswered);
        }
    }
}
