package io.usher.core.model.session;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogTime;
import io.usher.core.model.Range;
import io.usher.core.model.RequestId;
import io.usher.core.model.host.HostIncarnation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The latest assignment of a session and its ticket.
 *
 * @param fence position of the assignment and identity of the ticket
 * @param incarnation of the host's agent that the ticket is for
 * @param expires until when the ticket may be redeemed
 * @param leaseEnds when a session without an arrival gives up its seat: the expiry plus the time after which a silent
 *     host is lost, so that an arrival that the host could not report is either reported by then or lost with it
 * @param redeemed whether the user has arrived with the ticket
 * @param request the request that was answered; empty for an adopted session
 * @param prelaunched whether the session was prelaunched and not requested yet: the lease then is how long it is held,
 *     with or without an arrival
 * @param earlier tickets of earlier assignments of the session for the same incarnation of the agent that were still
 *     valid when this one was given, the oldest first, at most {@value #MAX_EARLIER}: a user who opens two applications
 *     at once arrives with both
 */
public record Grant(
        Fence fence,
        HostIncarnation incarnation,
        LogTime expires,
        LogTime leaseEnds,
        boolean redeemed,
        Optional<RequestId> request,
        boolean prelaunched,
        @AddedLater(level = 3) List<OpenTicket> earlier) {

    /** Maximum earlier tickets of a session that stay valid; of more, the oldest are void. */
    public static final int MAX_EARLIER = 8;

    public Grant {
        earlier = List.copyOf(earlier);
        Range.require("number of earlier tickets", earlier.size(), 0, MAX_EARLIER);
    }

    /** A grant for a requested session. */
    public Grant(
            Fence fence,
            HostIncarnation incarnation,
            LogTime expires,
            LogTime leaseEnds,
            boolean redeemed,
            Optional<RequestId> request) {
        this(fence, incarnation, expires, leaseEnds, redeemed, request, false, List.of());
    }

    /**
     * The same grant for a prelaunched session that is held until then; never shorter than the lease of any session.
     */
    public Grant heldUntil(LogTime end) {
        return new Grant(fence, incarnation, expires, leaseEnds.max(end), redeemed, request, true, earlier);
    }

    /**
     * The same grant for a session that may have been requested since its prelaunch.
     *
     * @param lostAfter silence after which a host is lost
     */
    public Grant heldNoLonger(Duration lostAfter) {
        return prelaunched
                ? new Grant(fence, incarnation, expires, expires.plus(lostAfter), redeemed, request, false, earlier)
                : this;
    }

    /** Whether the user may still arrive with the ticket; another assignment would make it void. */
    public boolean isOut(LogTime now) {
        return !redeemed && !now.isAfter(expires);
    }

    public Grant used() {
        return new Grant(fence, incarnation, expires, leaseEnds, true, request, prelaunched, earlier);
    }

    /** The same grant after the user arrived with an earlier ticket. */
    public Grant used(OpenTicket ticket) {
        List<OpenTicket> left =
                earlier.stream().filter(other -> !other.equals(ticket)).toList();
        return new Grant(fence, incarnation, expires, leaseEnds, redeemed, request, prelaunched, left);
    }

    /** The ticket of an earlier assignment that is still valid; empty for one that was used, or is too old. */
    public Optional<OpenTicket> earlier(Fence ticket) {
        return earlier.stream().filter(open -> open.fence().equals(ticket)).findFirst();
    }

    /**
     * The same grant with the still valid tickets of the one before. Tickets of another incarnation of the agent are
     * void: while it was away, the user may have got a session elsewhere.
     */
    public Grant after(Grant before, LogTime now) {
        if (!before.incarnation.equals(incarnation)) {
            return this;
        }
        List<OpenTicket> out = new ArrayList<>(before.earlier);
        if (!before.redeemed) {
            out.add(new OpenTicket(before.fence, before.expires));
        }
        out.removeIf(ticket -> now.isAfter(ticket.expires()));
        List<OpenTicket> latest = out.subList(Math.max(0, out.size() - MAX_EARLIER), out.size());
        return new Grant(fence, incarnation, expires, leaseEnds, redeemed, request, prelaunched, latest);
    }
}
