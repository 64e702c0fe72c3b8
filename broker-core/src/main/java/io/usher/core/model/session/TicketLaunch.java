package io.usher.core.model.session;

import io.usher.core.model.LogTime;
import io.usher.core.model.resource.ResourceId;

/**
 * What one ticket is for.
 *
 * @param fence identity of the ticket
 * @param reservedUntil until when an unused ticket that opens the resource counts for its limit: the expiry plus the
 *     time after which a silent host is lost, as for a lease
 * @param viaHelper whether the host had the session helper when the ticket was issued
 */
public record TicketLaunch(
        Fence fence, LaunchIntent intent, ResourceId resource, LogTime reservedUntil, boolean viaHelper) {

    /** Whether the ticket may start its resource. */
    public boolean opens() {
        return intent == LaunchIntent.OPEN;
    }

    /** The same launch at a later time. Without its reservation it must not start anything. */
    TicketLaunch at(LogTime now) {
        return opens() && !reservedUntil.isAfter(now)
                ? new TicketLaunch(fence, LaunchIntent.RAISE, resource, reservedUntil, viaHelper)
                : this;
    }
}
