package io.usher.node.agent;

import io.usher.node.ticket.Ticket;
import io.usher.node.ticket.TicketVerdict;
import io.usher.proto.v1.ConnectRequest;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The arrival of one user with a ticket, until a broker has answered. Used by the loop alone. */
final class Redemption {
    private final Ticket ticket;
    private final boolean isSuperseded;
    private final CompletableFuture<Entry> entry;
    private final ConnectRequest.Redeem message;
    private boolean isLetIn;
    private boolean hasComeToNothing;

    private Redemption(TicketVerdict.Accepted accepted, CompletableFuture<Entry> entry, long epoch, boolean admitted) {
        this.ticket = accepted.ticket();
        this.isSuperseded = accepted.isSuperseded();
        this.entry = entry;
        this.isLetIn = admitted;
        this.message = request(ticket, epoch, admitted);
    }

    /** Returns a new request to redeem a ticket. */
    static ConnectRequest.Redeem request(Ticket ticket, long epoch, boolean admitted) {
        return ConnectRequest.Redeem.newBuilder()
                .setEpoch(epoch)
                .setSession(AgentResourceNames.session(ticket.session()))
                .setFence(ticket.fence().toString())
                .setAdmitted(admitted)
                .setRequestId(UUID.randomUUID().toString())
                .build();
    }

    /** Creates the redemption of a user who waits to be admitted. */
    static Redemption of(TicketVerdict.Accepted accepted, CompletableFuture<Entry> entry, long epoch) {
        return new Redemption(accepted, entry, epoch, false);
    }

    /** The same for a user whom the host has admitted on its own, so that the broker only has to be informed. */
    Redemption asAdmitted(long epoch) {
        Redemption same = new Redemption(new TicketVerdict.Accepted(ticket, isSuperseded), entry, epoch, true);
        same.hasComeToNothing = hasComeToNothing;
        return same;
    }

    Ticket ticket() {
        return ticket;
    }

    /** Whether only a broker can say that the ticket is still valid. */
    boolean isSuperseded() {
        return isSuperseded;
    }

    /** Returns the message, the same at every retry: a broker that has seen it gives the same answer. */
    ConnectRequest message() {
        return ConnectRequest.newBuilder().setRedeem(message).build();
    }

    long epoch() {
        return message.getEpoch();
    }

    /** Whether the user was admitted without a broker's answer. */
    boolean isLetIn() {
        return isLetIn;
    }

    boolean isReportedAsAdmitted() {
        return message.getAdmitted();
    }

    void letIn() {
        isLetIn = true;
    }

    /** The user was admitted and has left again, without an answer from the session host. */
    void comeToNothing() {
        hasComeToNothing = true;
    }

    boolean hasComeToNothing() {
        return hasComeToNothing;
    }

    CompletableFuture<Entry> entry() {
        return entry;
    }
}
