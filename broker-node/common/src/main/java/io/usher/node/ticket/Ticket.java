package io.usher.node.ticket;

import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;

/**
 * The contents of a ticket, which admits its bearer to one host, once, before it expires.
 *
 * @param fence position of the assignment that issued the ticket, and so its identity; of two tickets for one session
 *     only the one with the higher fence is valid
 * @param session session to enter
 * @param expires log time from which on the ticket is no longer valid
 * @param incarnation registration of the host for which the ticket is valid; a host that has registered again accepts
 *     none of the older tickets
 * @param host fingerprint of the host's id
 * @param user fingerprint of the user's name
 */
public record Ticket(
        Fence fence,
        SessionId session,
        LogTime expires,
        HostIncarnation incarnation,
        Fingerprint host,
        Fingerprint user) {}
