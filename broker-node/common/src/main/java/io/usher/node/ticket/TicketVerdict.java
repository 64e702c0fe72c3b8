package io.usher.node.ticket;

/** The result of checking a ticket on a host. */
public sealed interface TicketVerdict {
    /**
     * The ticket is valid and is now used up.
     *
     * @param ticket what it says, proven to come from a broker of the site
     * @param isSuperseded whether a later assignment of the session has been redeemed here. The ticket may still be
     *     valid, as when a user opens two applications at once, but only a broker knows: the session may have ended
     *     since, and the user may have another one elsewhere
     */
    record Accepted(Ticket ticket, boolean isSuperseded) implements TicketVerdict {}

    /**
     * The ticket is not valid here and now.
     *
     * @param refusal why
     */
    record Refused(TicketRefusal refusal) implements TicketVerdict {}
}
