package io.usher.node.api.call;

import io.usher.core.command.Answer.Granted;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.Registration;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.ticket.BrokerKey;
import io.usher.node.ticket.Fingerprint;
import io.usher.node.ticket.Ticket;
import io.usher.node.ticket.TicketSeal;
import io.usher.node.ticket.TicketSigner;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Issues the tickets of assignments with this broker's key. If the host can verify seals, the caller's thread seals the
 * ticket, which takes about a microsecond: the answers of one log entry are completed one after another, and so still
 * leave together. Other tickets are signed, never on the caller's thread. Thread-safe.
 */
public final class Tickets {

    /** Twice as many hosts as a site may have. Beyond that the cache is cleared, which drops removed hosts. */
    private static final int MAX_HOSTS = 40_000;

    private final BrokerKey key;
    private final Executor signing;
    private final TicketSigner signer;
    private final Map<HostId, Known> hosts = new ConcurrentHashMap<>();

    /** @param seal seals the tickets for the registration; empty where they are signed */
    private record Known(HostIncarnation incarnation, Optional<TicketSeal> seal) {}

    /**
     * Creates the tickets of one broker.
     *
     * @param signing runs signatures and key agreements with hosts, for which other callers must not wait; may reject
     *     them when it is overloaded
     */
    public Tickets(BrokerKey key, Executor signing) {
        this.key = key;
        this.signing = signing;
        this.signer = new TicketSigner(key);
    }

    /**
     * Returns the ticket of an assignment. The same assignment gets the same ticket from the same broker, once that has
     * applied the host's registration.
     */
    CompletionStage<String> of(Call call, Granted granted) {
        Ticket ticket = new Ticket(
                granted.fence(),
                granted.session(),
                granted.expires(),
                granted.incarnation(),
                Fingerprint.of(granted.host().value()),
                Fingerprint.of(call.names().user(granted.user())));
        Known known = hosts.get(granted.host());
        if (known != null && known.incarnation().equals(granted.incarnation())) {
            return issue(ticket, known.seal());
        }
        // The caller's thread has to complete the answers of other callers.
        return call.read(Freshness.STALE, view -> view.host(granted.host()).map(Host::registration))
                .thenComposeAsync(
                        found -> issue(
                                ticket,
                                found.value()
                                        .filter(present -> present.incarnation().equals(granted.incarnation()))
                                        .flatMap(present -> sealOf(granted.host(), present))),
                        this::offload);
    }

    private CompletionStage<String> issue(Ticket ticket, Optional<TicketSeal> seal) {
        return seal.<CompletionStage<String>>map(found -> CompletableFuture.completedFuture(found.seal(ticket)))
                .orElseGet(() -> CompletableFuture.completedFuture(ticket).thenApplyAsync(signer::sign, this::offload));
    }

    private void offload(Runnable work) {
        try {
            signing.execute(work);
        } catch (RejectedExecutionException e) {
            // Not OVERLOADED, which promises that nothing was done: the assignment is committed, and a retry with the
            // same request id gets its ticket.
            throw new ReplicationException(Meaning.OUTCOME_UNKNOWN, "this broker cannot issue more tickets now", e);
        }
    }

    /** A key agreement takes as long as many seals, and callers that arrived meanwhile need the same one. */
    private Optional<TicketSeal> sealOf(HostId host, Registration registration) {
        Known known = hosts.get(host);
        if (known != null && known.incarnation().equals(registration.incarnation())) {
            return known.seal();
        }
        if (hosts.size() >= MAX_HOSTS) {
            hosts.clear();
        }
        Optional<TicketSeal> seal = key.sealFor(registration);
        hosts.put(host, new Known(registration.incarnation(), seal));
        return seal;
    }
}
