package io.usher.core.decide.assignment;

import io.usher.core.command.CommandContext;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.Grant;
import io.usher.core.model.session.LaunchIntent;
import io.usher.core.model.session.TicketLaunch;
import io.usher.core.state.BrokerView;

/** Creates the ticket for an assignment, and sets for how long the session keeps its seat without an arrival. */
final class NewGrant {

    private final BrokerView view;
    private final CommandContext context;

    NewGrant(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    /** For a session that its user has requested. */
    Grant of(Host host) {
        Pool pool = view.pool(host.pool()).orElseThrow();
        LogTime expires = context.now().plus(pool.settings().ticketLifetime());
        LogTime leaseEnds = expires.plus(view.siteSettings().lostAfter());
        return new Grant(
                new Fence(context.position()), host.incarnation(), expires, leaseEnds, false, context.request());
    }

    /** For a prelaunched session. */
    Grant held(Host host) {
        Pool pool = view.pool(host.pool()).orElseThrow();
        return of(host).heldUntil(context.now().plus(pool.settings().sessions().prelaunchHold()));
    }

    /** What the ticket of a grant is for. */
    TicketLaunch launch(Grant grant, Host host, LaunchIntent intent, ResourceId resource) {
        LogTime reservedUntil = grant.expires().plus(view.siteSettings().lostAfter());
        return new TicketLaunch(grant.fence(), intent, resource, reservedUntil, host.hasSessionHelper());
    }
}
