package io.usher.node.rdp;

import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;

/** The decision of a router: where a client goes, or why it is refused. */
public sealed interface Direction {

    /**
     * The client goes to a session.
     *
     * @param session session that it enters, for the log
     * @param way route to the session host
     * @param listener is notified of the state of the connection
     */
    record To(String session, Way way, ConnectionListener listener) implements Direction {

        To by(Way other) {
            return new To(session, other, listener);
        }
    }

    /**
     * The client is refused.
     *
     * @param reason stable name of the reason, for the log and the counters, one of a small fixed set; never holds a
     *     token
     * @param about further details for the log, on one line; may be empty
     */
    record Away(Reason reason, String about) implements Direction {

        /** Answers a health check, which is neither counted nor logged. */
        public static final Away PROBE = new Away(GatewayReason.PROBE, "");
    }

    /**
     * The route of a client to a session.
     *
     * @param addresses are tried in this order until one accepts the connection; at least one
     * @param ticket routing token that is sent there, at most as long as a ticket; empty for none
     */
    record Way(List<? extends SocketAddress> addresses, Optional<String> ticket) {
        public Way {
            addresses = List.copyOf(addresses);
            if (addresses.isEmpty()) {
                throw new IllegalArgumentException("expected at least one address, found none");
            }
        }

        @Override
        public String toString() {
            return addresses.toString();
        }
    }
}
