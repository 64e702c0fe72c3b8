package io.usher.node.agent.process;

import io.usher.node.agent.Agent;
import io.usher.node.agent.Entry;
import io.usher.node.agent.gnome.GnomeFiles;
import io.usher.node.agent.gnome.GnomeLogons;
import io.usher.node.agent.session.HostConnection;
import io.usher.node.agent.session.ServerVerifier;
import io.usher.node.agent.shadow.Shadows;
import io.usher.node.process.DaemonThreads;
import io.usher.node.rdp.Admission;
import io.usher.node.rdp.ConnectionListener;
import io.usher.node.rdp.Reason;
import io.usher.node.rdp.TicketPolicy;
import io.usher.node.ticket.Ticket;
import io.usher.node.ticket.TicketCodec;
import io.usher.node.ticket.TicketDecoding;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * The ticket policy of a host's RDP listener: the agent checks each ticket and is notified of the connection's
 * progress.
 *
 * @param gnome takes the clients instead of the listener's session host
 */
record AgentTicketPolicy(Agent agent, Optional<Shadows> shadows, ServerVerifier verifier, Optional<GnomeLogons> gnome)
        implements TicketPolicy {
    /** The listener's throttle limits how many connections are verified at a time. */
    private static final Executor VERIFYING = Executors.newCachedThreadPool(DaemonThreads.numbered("agent-verify"));

    @Override
    public CompletionStage<Void> verify(InetSocketAddress local, InetSocketAddress sessionHost) {
        CompletableFuture<Void> verified = new CompletableFuture<>();
        VERIFYING.execute(() -> {
            try {
                verifier.verify(new HostConnection(local, sessionHost));
                verified.complete(null);
            } catch (IOException e) {
                verified.completeExceptionally(e);
            }
        });
        return verified;
    }

    @Override
    public CompletionStage<Admission> admit(String token, InetSocketAddress client) {
        return shadows.flatMap(host -> host.admit(token))
                .<CompletionStage<Admission>>map(CompletableFuture::completedFuture)
                .orElseGet(() ->
                        agent.clients().admit(token, client.getAddress()).thenApply(entry -> admission(entry, token)));
    }

    private Admission admission(Entry entry, String token) {
        if (entry instanceof Entry.Granted granted) {
            // The agent has verified it.
            Ticket ticket = ((TicketDecoding.Decoded) TicketCodec.decode(token)).ticket();
            Visitor visitor = new Visitor(agent, granted, ticket, new CompletableFuture<>());
            agent.clients().connected(granted.session()).thenAccept(visitor.end()::complete);
            String session = granted.session().toString();
            return gnome.<Admission>map(logons -> new Admission.ToSocket(
                            session, GnomeFiles.RDP_SOCKET, Optional.of(logons.expect(ticket)), visitor))
                    .orElseGet(() -> new Admission.Admitted(session, visitor));
        }
        return new Admission.Refused(new Reason.Other(((Entry.Denied) entry).reason()));
    }

    @Override
    public void turnedAway(String token) {
        agent.clients().turnAway(token);
    }

    private record Visitor(Agent agent, Entry.Granted entry, Ticket ticket, CompletableFuture<Void> end)
            implements ConnectionListener {

        @Override
        public void reached(InetSocketAddress local, InetSocketAddress sessionHost) {
            agent.clients().reached(ticket, new HostConnection(local, sessionHost), () -> end.complete(null));
        }

        @Override
        public void showsScreen() {
            agent.clients().showsScreen(entry);
        }

        @Override
        public void foundNobody() {
            agent.clients().foundNobody(entry);
        }

        @Override
        public void left(boolean wasAnswered) {
            agent.clients().left(entry, wasAnswered);
        }
    }
}
