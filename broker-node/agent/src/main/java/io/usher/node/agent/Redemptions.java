package io.usher.node.agent;

import io.usher.core.model.LogTime;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import io.usher.node.agent.lease.HostLease;
import io.usher.node.agent.session.XrdpStatus;
import io.usher.node.ticket.Ticket;
import io.usher.node.ticket.TicketCodec;
import io.usher.node.ticket.TicketDecoding;
import io.usher.node.ticket.TicketRefusal;
import io.usher.node.ticket.TicketVerdict;
import io.usher.node.ticket.TicketVerifier;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Redeems the tickets of arriving users. The agent checks a ticket first, then sends it to a broker, whose answer
 * decides. When no broker answers in time, the host's lease decides: while it is held, the session cannot have been
 * assigned elsewhere, so the user is admitted and the brokers are informed as soon as one answers. Used by the loop
 * alone.
 */
final class Redemptions {
    private static final Logger LOG = LoggerFactory.getLogger(Redemptions.class);
    private static final int MAXIMUM_PENDING = 1024;
    /** Reasons for which a broker could not decide. The same message is sent again. */
    private static final Set<String> UNDECIDED =
            Set.of("NO_PRIMARY", "NOT_READY", "OUTCOME_UNKNOWN", "OVERLOADED", "EXPIRED", "FAULT");
    /** For these reasons a broker asks the host to register again, in its next message. */
    private static final Set<String> BEFORE_NEW_REGISTRATION =
            Set.of("STALE_INCARNATION", "HOST_IS_LOST", "HOST_NOT_FOUND");
    /** Reasons to refuse a user; for a user who was admitted already they have no effect. */
    private static final Set<String> ONLY_BEFORE_ENTRY = Set.of("TICKET_EXPIRED", "SESSION_ENDING", "HOST_DISABLED");

    private final TicketVerifier verifier;
    private final HostLease lease;
    private final Presence presence;
    private final RefusedSessions refusedSessions;
    private final Wiring wiring;
    private final EarlyTickets early;
    private final FileTickets files;
    private final Map<Long, Redemption> pending = new LinkedHashMap<>();
    /** Assignments of users who got no desktop, with the reason. */
    private final Map<Fence, Unserved> unserved = new LinkedHashMap<>();

    private final Set<String> confirmed = new HashSet<>();
    private final EarlyDisconnects departures;
    private XrdpStatus xrdp = XrdpStatus.NONE;

    /**
     * Connects the redemptions with the rest of the agent.
     *
     * @param later runs a task on the loop after a while
     * @param limit how long a user waits for a broker's answer
     * @param nextEpoch numbers the agent's messages
     * @param send sends to the broker, if there is one
     * @param admitted is given the brokers' answer to the ticket of a user who may enter
     * @param changed is called when the inventory may have changed
     */
    record Wiring(
            BiConsumer<Runnable, Duration> later,
            Duration limit,
            LongSupplier nextEpoch,
            Consumer<ConnectRequest> send,
            BiConsumer<Ticket, ConnectResponse.RedeemResult> admitted,
            Runnable changed) {}

    /** A session whose user got no desktop, and whether the session host responded at all. */
    record Unserved(SessionId session, boolean wasAnswered) {}

    Redemptions(
            TicketVerifier verifier,
            HostLease lease,
            Presence presence,
            RefusedSessions refusedSessions,
            FileTickets files,
            Wiring wiring) {
        this.files = files;
        this.verifier = verifier;
        this.lease = lease;
        this.presence = presence;
        this.refusedSessions = refusedSessions;
        this.wiring = wiring;
        this.departures = new EarlyDisconnects(presence);
        this.early = new EarlyTickets(wiring.later(), wiring.limit());
    }

    /** Whether a broker's answer about an arriving user is missing; an inventory would not be correct meanwhile. */
    boolean isAnyPending() {
        return !pending.isEmpty();
    }

    /** Whether a user was admitted of whom the brokers may not know. */
    boolean isAnyUnreported() {
        return pending.values().stream().anyMatch(Redemption::isLetIn);
    }

    void admit(Attempt attempt) {
        if (files.readmit(attempt)) {
            return;
        }
        CompletableFuture<Entry> entry = attempt.entry();
        Optional<LogTime> latest = lease.latestLogTime();
        if (latest.isEmpty()) {
            early.hold(attempt, new Entry.Denied("outside_lease"));
            return;
        }
        if (pending.size() >= MAXIMUM_PENDING) {
            entry.complete(new Entry.Denied("overloaded"));
            return;
        }
        TicketVerdict verdict = verifier.redeem(attempt.token(), latest.get());
        if (verdict instanceof TicketVerdict.Accepted accepted) {
            files.verified(accepted, attempt);
            ask(accepted, entry);
        } else if (verdict instanceof TicketVerdict.Refused refused) {
            Entry refusal = new Entry.Denied(name(refused.refusal()));
            if (refused.refusal() == TicketRefusal.UNKNOWN_KEY) {
                early.hold(attempt, refusal);
            } else {
                entry.complete(refusal);
            }
        }
    }

    /** The verifier has other keys now, or the host's lease has begun: users who came too early may be admitted. */
    void decideAboutEarlyTickets() {
        early.tryAgain(this::admit);
    }

    private void ask(TicketVerdict.Accepted accepted, CompletableFuture<Entry> entry) {
        if (refusedSessions.isRefused(accepted.ticket())) {
            entry.complete(new Entry.Denied("session_ending"));
            return;
        }
        if (presence.isOrphaned(accepted.ticket().session(), xrdp)) {
            // Its connected client is the user's only way to save their work.
            entry.complete(new Entry.Denied("desktop_orphaned"));
            return;
        }
        if (presence.isClosedTo(accepted.ticket().session())) {
            // The ticket is older than the brokers' knowledge of the missing mount.
            giveBack(accepted.ticket());
            entry.complete(new Entry.Denied("not_mounted"));
            return;
        }
        if (!presence.makeRoom(accepted.ticket().session())) {
            entry.complete(new Entry.Denied("too_many_clients"));
            return;
        }
        Redemption redemption =
                Redemption.of(accepted, entry, wiring.nextEpoch().getAsLong());
        tell(redemption);
        wiring.later().accept(() -> decideAlone(redemption), wiring.limit());
    }

    /**
     * Sends to a new broker the messages that no broker has answered yet, in the old order and before anything else.
     */
    void tellAgain() {
        pending.values().forEach(redemption -> wiring.send().accept(redemption.message()));
    }

    /**
     * Sends no earlier tickets any more, since a new registration makes them invalid. Waiting users stay refused. Users
     * who were admitted under the host's lease alone remain, and the inventories report them.
     */
    void registeredAnew(Duration now) {
        for (Redemption redemption : pending.values()) {
            if (redemption.isLetIn() && !redemption.hasComeToNothing()) {
                Ticket ticket = redemption.ticket();
                LOG.info("session={} was entered under an earlier registration and was not reported", ticket.session());
                presence.arrivedUnnamed(ticket.session(), ticket.user(), now);
            }
            redemption.entry().complete(new Entry.Denied("other_incarnation"));
        }
        pending.clear();
        departures.clear();
        files.clear();
    }

    /** Whether a broker could not decide. */
    static boolean isUndecided(ConnectResponse.RedeemResult result) {
        return UNDECIDED.contains(result.getRefusalReason());
    }

    void answered(ConnectResponse.RedeemResult result, Duration now) {
        Redemption redemption = pending.get(result.getEpoch());
        if (redemption == null) {
            files.answered(result);
            return; // Otherwise answered before on another stream, or given up.
        }
        String reason = result.getRefusalReason();
        if (isUndecided(result)) {
            wiring.later()
                    .accept(() -> tellIfPending(redemption), wiring.limit().dividedBy(8));
            return;
        }
        if (redemption.isLetIn() && BEFORE_NEW_REGISTRATION.contains(reason)) {
            return; // The next inventories report an admitted user: see registeredAnew.
        }
        pending.remove(result.getEpoch());
        if (reason.isEmpty()) {
            confirmed.add(AgentResourceNames.session(redemption.ticket().session()));
            if (!redemption.hasComeToNothing()) {
                departures.returned(redemption.ticket().session());
                presence.arrived(redemption.ticket().session(), result.getUser(), now);
                files.confirmed(redemption.ticket(), result);
                wiring.admitted().accept(redemption.ticket(), result);
            }
            grant(redemption, Optional.of(result.getUser()));
        } else if (redemption.isLetIn()) {
            refusedTooLate(redemption, reason, now);
        } else {
            redemption.entry().complete(new Entry.Denied(reason.toLowerCase(Locale.ROOT)));
        }
        wiring.changed().run();
    }

    private void refusedTooLate(Redemption redemption, String reason, Duration now) {
        if (ONLY_BEFORE_ENTRY.contains(reason) && !redemption.isReportedAsAdmitted()) {
            tell(redemption.asAdmitted(wiring.nextEpoch().getAsLong()));
        } else if (!redemption.hasComeToNothing()) {
            LOG.warn(
                    "session={} was entered under the host's lease, and the brokers refuse it: {}",
                    redemption.ticket().session(),
                    reason);
            // The brokers do not know the owner of the coming desktop, which the inventories have to report.
            presence.arrivedUnnamed(
                    redemption.ticket().session(), redemption.ticket().user(), now);
        }
    }

    private void decideAlone(Redemption redemption) {
        if (!pending.containsKey(redemption.epoch()) || redemption.isLetIn()) {
            return;
        }
        Optional<LogTime> latest = lease.latestLogTime();
        if (latest.isEmpty()) {
            deny(redemption, "outside_lease");
        } else if (redemption.isSuperseded()) {
            // The session for which the later ticket was redeemed may have ended, and the user may have another one
            // elsewhere.
            deny(redemption, name(TicketRefusal.SUPERSEDED));
        } else if (verifier.isExpired(redemption.ticket(), latest.get())) {
            // The brokers keep the seat for the time of a lease after the ticket's expiry; after that it is too late.
            deny(redemption, name(TicketRefusal.EXPIRED));
        } else {
            LOG.info(
                    "session={} entered under the host's lease: no broker answered",
                    redemption.ticket().session());
            redemption.letIn();
            grant(redemption, Optional.empty());
        }
    }

    /**
     * A user cannot be admitted because the session host does not answer: the ticket becomes invalid, so that the user
     * can go to another host. A user whose desktop is on this host keeps the ticket.
     */
    void turnAway(String token) {
        files.turnedAway(token);
        boolean hasDesktop = TicketCodec.decode(token) instanceof TicketDecoding.Decoded decoded
                && presence.isHere(decoded.ticket().session());
        if (hasDesktop) {
            return;
        }
        Optional<TicketVerdict> verdict = lease.latestLogTime().map(latest -> verifier.redeem(token, latest));
        if (verdict.isPresent() && verdict.get() instanceof TicketVerdict.Accepted accepted) {
            giveBack(accepted.ticket());
        }
    }

    private void giveBack(Ticket ticket) {
        presence.cameToNothing(ticket.session());
        unserved.put(ticket.fence(), new Unserved(ticket.session(), false));
        wiring.changed().run();
    }

    /** The session host did not answer an admitted user. */
    void foundNobody(Entry.Granted entry) {
        cameToNothing(entry);
        unserved.put(entry.fence(), new Unserved(entry.session(), false));
        wiring.changed().run();
    }

    /** The client of an admitted user has disconnected. */
    void left(Entry.Granted entry, boolean wasAnswered, Duration now) {
        if (!wasAnswered) {
            cameToNothing(entry);
        }
        presence.left(entry.session(), now);
        departures.left(entry, now);
        files.left(entry);
        wiring.changed().run();
    }

    /**
     * Handles a new observation of the host's sessions: a user who has left without a desktop, and still has none,
     * never got one.
     *
     * @param without users to whom the session host has given no desktop, according to itself
     */
    void seen(Map<String, Duration> without, XrdpStatus status, Duration now) {
        xrdp = status;
        files.closeFinished();
        departures.takeFailed(without, now).forEach((ticket, session) -> {
            LOG.warn("the user of ticket={} was admitted and got no desktop", ticket);
            unserved.put(ticket, new Unserved(session, true));
        });
    }

    private void cameToNothing(Entry.Granted entry) {
        presence.cameToNothing(entry.session());
        pending.values().stream()
                .filter(redemption -> redemption.ticket().fence().equals(entry.fence()))
                .forEach(Redemption::comeToNothing);
    }

    /** Returns the sessions/{session} whose users have arrived as far as the brokers know, each once. */
    Set<String> takeConfirmed() {
        Set<String> taken = new HashSet<>(confirmed);
        confirmed.clear();
        return taken;
    }

    /** Returns the assignments of users who got no desktop, each once, with the reason. */
    Map<Fence, Unserved> takeUnserved() {
        Map<Fence, Unserved> taken = new LinkedHashMap<>(unserved);
        unserved.clear();
        return taken;
    }

    private void deny(Redemption redemption, String reason) {
        pending.remove(redemption.epoch());
        redemption.entry().complete(new Entry.Denied(reason));
        wiring.changed().run();
    }

    private void tell(Redemption redemption) {
        pending.put(redemption.epoch(), redemption);
        wiring.send().accept(redemption.message());
    }

    private void tellIfPending(Redemption redemption) {
        if (pending.containsKey(redemption.epoch())) {
            wiring.send().accept(redemption.message());
        }
    }

    private static void grant(Redemption redemption, Optional<String> user) {
        redemption
                .entry()
                .complete(new Entry.Granted(
                        redemption.ticket().session(), user, redemption.ticket().fence()));
    }

    private static String name(TicketRefusal refusal) {
        return refusal.name().toLowerCase(Locale.ROOT);
    }
}
