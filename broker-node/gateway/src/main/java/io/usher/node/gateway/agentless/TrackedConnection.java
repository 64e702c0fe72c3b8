package io.usher.node.gateway.agentless;

import io.usher.core.model.security.UserName;
import io.usher.node.agent.Agent;
import io.usher.node.agent.Entry;
import io.usher.node.agent.session.ProxiedSessions;
import io.usher.node.rdp.ConnectionListener;
import io.usher.proto.v1.ReportHostIdentityResponse.Verdict;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Turns one admitted connection to an agentless host into changes of its session. Thread-safe. */
final class TrackedConnection implements ConnectionListener {
    private final Agent agent;
    private final ProxiedSessions sessions;
    private final IdentityCheck identity;
    private final Entry.Granted entry;
    private final boolean isTrusted;
    private final boolean isPortal;
    private volatile boolean hasArrived;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private volatile Optional<ProxiedSessions.Connection> connection = Optional.empty();

    TrackedConnection(HostAdmission host, Entry.Granted entry, boolean isTrusted, boolean isPortal) {
        this.agent = host.agent();
        this.sessions = host.sessions();
        this.identity = host.identity();
        this.isPortal = isPortal;
        this.isTrusted = isTrusted;
        this.entry = entry;
    }

    @Override
    public CompletionStage<Void> end() {
        return end;
    }

    /** Once there is a session, an order to log off or disconnect reaches the connection through that. */
    void closeUnlessArrived() {
        if (connection.isEmpty()) {
            end.complete(null);
        }
    }

    @Override
    public boolean isPortal() {
        return isPortal;
    }

    private void arrive() {
        hasArrived = true;
        // Without an answer of the brokers the agent does not know the user.
        connection = entry.user().map(user -> sessions.arrived(new UserName(user)));
        connection.ifPresent(known -> known.end().thenAccept(end::complete));
        agent.look();
    }

    /**
     * A session that began any earlier would keep a seat for a client that never authenticated. A host with a new
     * certificate gets this far only if Kerberos has proved it.
     */
    @Override
    public void showsScreen() {
        arrive();
        agent.clients().showsScreen(entry);
    }

    @Override
    public void foundNobody() {
        agent.clients().foundNobody(entry);
    }

    @Override
    public void left(boolean wasAnswered) {
        if (isTrusted || hasArrived || !wasAnswered) {
            reportDeparture(wasAnswered);
            return;
        }
        // A short logon can prove a new certificate with too little traffic to count as a screen.
        var _ = identity.verify().thenAccept(verdict -> {
            if (verdict == Verdict.VERDICT_TRUSTED && !end.isDone()) {
                arrive();
            }
            reportDeparture(hasArrived);
        });
    }

    /** @param hostWorks whether the client of an .rdp file may try this host again */
    private void reportDeparture(boolean hostWorks) {
        connection.ifPresent(sessions::left);
        if (!isTrusted && !hasArrived) {
            foundNobody();
        }
        agent.clients().left(entry, hostWorks);
    }
}
