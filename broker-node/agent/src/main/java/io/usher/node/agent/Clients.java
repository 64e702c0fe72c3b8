package io.usher.node.agent;

import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.SessionId;
import io.usher.node.agent.session.HostConnection;
import io.usher.node.process.BootClock;
import io.usher.node.ticket.Ticket;
import io.usher.proto.v1.LogonCause;
import io.usher.proto.v1.LogonOutcome;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Passes the questions and reports of a host's RDP listener to the agent's loop. Safe for use by several threads. */
public final class Clients {
    private final AgentLoop loop;
    private final Redemptions redemptions;
    private final FileTickets files;
    private final Presence presence;
    private final SessionHelpers helpers;
    private final LogonWatch logons;
    private final BootClock clock;
    private final Runnable look;

    /** @param look observes the sessions soon */
    Clients(
            AgentLoop loop,
            Redemptions redemptions,
            FileTickets files,
            Presence presence,
            SessionHelpers helpers,
            LogonWatch logons,
            BootClock clock,
            Runnable look) {
        this.loop = loop;
        this.redemptions = redemptions;
        this.files = files;
        this.presence = presence;
        this.helpers = helpers;
        this.logons = logons;
        this.clock = clock;
        this.look = look;
    }

    /** Decides whether to admit a client that arrives with a ticket. */
    public CompletionStage<Entry> admit(String token, InetAddress client) {
        return admit(token, Optional.of(client));
    }

    CompletionStage<Entry> admit(String token, Optional<InetAddress> client) {
        Attempt attempt = new Attempt(token, client, new CompletableFuture<>());
        loop.execute(() -> redemptions.admit(attempt));
        return attempt.entry();
    }

    /** Records an admitted user's client until it has {@linkplain #left left}. Completes when it has to be closed. */
    public CompletionStage<Void> connected(SessionId session) {
        var end = CompletableFuture.supplyAsync(() -> presence.connected(session), loop);
        look.run();
        return end.thenCompose(ended -> ended);
    }

    /** Records how such a client is relayed to the session host, and how to close it alone. */
    public void reached(Ticket ticket, HostConnection connection, Runnable close) {
        loop.execute(() -> helpers.reached(ticket, connection, () -> {
            files.revoke(ticket);
            close.run();
        }));
    }

    /** Returns whether such a client may log on to a desktop as this account. */
    public CompletionStage<Boolean> admitsToDesktop(Ticket ticket, UserName account) {
        return CompletableFuture.supplyAsync(() -> logons.admitsToDesktop(ticket, account), loop);
    }

    /** Records why the logon of such a client has failed. Returns whether the agent will close the client. */
    public CompletionStage<Boolean> refused(Ticket ticket, LogonOutcome outcome, LogonCause cause) {
        var isClosed = CompletableFuture.supplyAsync(() -> logons.refused(ticket.session(), outcome, cause), loop);
        look.run();
        return isClosed;
    }

    /** Records that such a client shows a logon window or a desktop. */
    public void showsScreen(Entry.Granted entry) {
        loop.execute(() -> files.showsScreen(entry));
    }

    /**
     * Records that such a client has disconnected. If the session host had not answered it, no session will come of it.
     */
    public void left(Entry.Granted entry, boolean wasAnswered) {
        loop.execute(() -> {
            redemptions.left(entry, wasAnswered, clock.sinceBoot());
            helpers.left(entry.fence());
        });
        look.run();
    }

    /** Records that the session host, to which the holder of this ticket would go, does not answer. */
    public void turnAway(String token) {
        loop.execute(() -> redemptions.turnAway(token));
    }

    /** Records that the session host did not answer an admitted user. */
    public void foundNobody(Entry.Granted entry) {
        loop.execute(() -> redemptions.foundNobody(entry));
    }

    /** Returns the site's rule on which names mean the same user. Until the host has registered, only equal ones do. */
    public CompletionStage<NameForm> names() {
        return CompletableFuture.supplyAsync(presence::names, loop);
    }
}
