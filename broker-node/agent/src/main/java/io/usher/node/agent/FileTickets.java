package io.usher.node.agent;

import io.usher.core.model.host.ObservedState;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import io.usher.node.agent.lease.HostLease;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.process.BootClock;
import io.usher.node.ticket.Ticket;
import io.usher.node.ticket.TicketCodec;
import io.usher.node.ticket.TicketDecoding;
import io.usher.node.ticket.TicketVerdict;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse.RedeemResult;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits the client of an .rdp file again until it has logged on: Microsoft's clients drop their first connection to
 * ask about the certificate or the password, and with NLA each wrong password ends a connection.
 *
 * <p>The site sees one arrival that takes long. The ticket is redeemed once, and the inventories report the session for
 * as long as its client may return, so its seat is kept and its user gets no other. Used by the loop alone.
 */
final class FileTickets {
    /** From the first connection. */
    static final Duration WINDOW = Duration.ofMinutes(5);

    static final int MAX_CONNECTIONS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(FileTickets.class);

    /** The brokers' answer to a redeemed ticket whose session is alive and has not been assigned again. */
    private static final String STILL_LATEST = "TICKET_USED";

    /** How often a client looks whether its previous connection has ended, within the time limit of a redemption. */
    private static final int LOOKS = 20;

    private final HostLease lease;
    private final Presence presence;
    private final RefusedSessions refusedSessions;
    private final BootClock clock;
    private final Redemptions.Wiring wiring;
    private final Map<SessionId, FileTicket> open = new HashMap<>();

    /** What waits for a broker's answer, by the epoch of the question. */
    private final Map<Long, Consumer<String>> asked = new HashMap<>();

    private static final class FileTicket {
        private final Ticket ticket;
        private final Attempt first;
        private final Duration until;
        private Optional<RedeemResult> answer = Optional.empty();
        private int connections = 1;
        private boolean isInUse = true;
        private boolean hasShownScreen;

        FileTicket(Ticket ticket, Attempt first, Duration until) {
            this.ticket = ticket;
            this.first = first;
            this.until = until;
        }
    }

    FileTickets(
            HostLease lease,
            Presence presence,
            RefusedSessions refusedSessions,
            BootClock clock,
            Redemptions.Wiring wiring) {
        this.lease = lease;
        this.presence = presence;
        this.refusedSessions = refusedSessions;
        this.clock = clock;
        this.wiring = wiring;
    }

    /** Takes a ticket at its first use. It replaces the earlier one of its session. */
    void verified(TicketVerdict.Accepted accepted, Attempt attempt) {
        if (accepted.isSuperseded()) {
            return;
        }
        Ticket ticket = accepted.ticket();
        Optional.ofNullable(open.get(ticket.session())).ifPresent(this::close);
        if (TicketCodec.isForFile(attempt.token()) && attempt.client().isPresent()) {
            open.put(
                    ticket.session(),
                    new FileTicket(ticket, attempt, clock.sinceBoot().plus(WINDOW)));
        }
    }

    /** The brokers have redeemed a ticket. Only then may its client return. */
    void confirmed(Ticket ticket, RedeemResult answer) {
        find(ticket.session(), ticket.fence()).ifPresent(file -> {
            file.answer = Optional.of(answer);
            presence.expectBack(ticket.session(), true);
        });
    }

    /** Decides about a client that is back with its ticket; returns false for any other client. */
    boolean readmit(Attempt attempt) {
        Optional<FileTicket> own = find(attempt.token())
                .filter(file -> file.first.client().equals(attempt.client()))
                .filter(this::admitsAgain);
        own.ifPresent(file -> awaitTurn(file, attempt, LOOKS));
        return own.isPresent();
    }

    /** A ticket has one connection at a time, and the end of the previous one may be noticed late. */
    private void awaitTurn(FileTicket file, Attempt attempt, int looks) {
        if (!admitsAgain(file) || (file.isInUse && looks == 0)) {
            attempt.entry().complete(new Entry.Denied("already_used"));
        } else if (file.isInUse) {
            wiring.later()
                    .accept(
                            () -> awaitTurn(file, attempt, looks - 1),
                            wiring.limit().dividedBy(LOOKS));
        } else {
            file.isInUse = true;
            ask(file, attempt);
        }
    }

    /** Only a broker knows of a later assignment. If none answers, the lease decides, as at a first connection. */
    private void ask(FileTicket file, Attempt attempt) {
        long epoch = wiring.nextEpoch().getAsLong();
        asked.put(epoch, reason -> decide(file, attempt, reason));
        wiring.send()
                .accept(ConnectRequest.newBuilder()
                        .setRedeem(Redemption.request(file.ticket, epoch, false))
                        .build());
        wiring.later().accept(() -> resume(epoch, STILL_LATEST), wiring.limit());
    }

    /** Takes a broker's answer that may be about a client that is back. */
    void answered(RedeemResult result) {
        if (!Redemptions.isUndecided(result)) {
            resume(result.getEpoch(), result.getRefusalReason());
        }
    }

    private void resume(long epoch, String reason) {
        Optional.ofNullable(asked.remove(epoch)).ifPresent(waiting -> waiting.accept(reason));
    }

    private void decide(FileTicket file, Attempt attempt, String reason) {
        if (!reason.equals(STILL_LATEST)) {
            close(file);
            attempt.entry().complete(new Entry.Denied(reason.toLowerCase(Locale.ROOT)));
        } else if (!admitsAgain(file) || !lease.isHeld()) {
            file.isInUse = false;
            attempt.entry().complete(new Entry.Denied(lease.isHeld() ? "already_used" : "outside_lease"));
        } else {
            Ticket ticket = file.ticket;
            RedeemResult answer = file.answer.orElseThrow();
            file.connections++;
            file.hasShownScreen = false;
            LOG.info(
                    "session={} is entered again with its .rdp file, connection={}",
                    ticket.session(),
                    file.connections);
            presence.arrived(ticket.session(), answer.getUser(), clock.sinceBoot());
            wiring.admitted().accept(ticket, answer);
            attempt.entry()
                    .complete(new Entry.Granted(ticket.session(), Optional.of(answer.getUser()), ticket.fence()));
            wiring.changed().run();
        }
    }

    private boolean admitsAgain(FileTicket file) {
        return file.equals(open.get(file.ticket.session())) && file.answer.isPresent() && !isFinished(file);
    }

    /**
     * A connected desktop alone does not prove the logon: another client may be connected to it, and on an agentless
     * host every connection counts as one.
     */
    private boolean isFinished(FileTicket file) {
        SessionId session = file.ticket.session();
        Optional<ObservedSession> desktop = presence.desktop(AgentResourceNames.session(session));
        boolean hasLoggedOn = file.hasShownScreen
                && desktop.filter(seen -> seen.state() != ObservedState.DISCONNECTED)
                        .isPresent();
        boolean isGone = file.answer.isPresent() && desktop.isEmpty() && !presence.isArriving(session);
        return hasLoggedOn
                || isGone
                || file.connections >= MAX_CONNECTIONS
                || clock.sinceBoot().compareTo(file.until) >= 0
                || refusedSessions.isRefused(file.ticket);
    }

    /** Forgets the tickets that admit nobody any more, and frees their seats. */
    void closeFinished() {
        open.values().stream().filter(this::isFinished).toList().forEach(this::close);
    }

    /** The client of a ticket shows a logon window or a desktop. */
    void showsScreen(Entry.Granted entry) {
        find(entry.session(), entry.fence()).ifPresent(file -> file.hasShownScreen = true);
        closeFinished();
    }

    /** The client of a ticket has disconnected. */
    void left(Entry.Granted entry) {
        find(entry.session(), entry.fence()).ifPresent(file -> file.isInUse = false);
    }

    /** The session host does not answer, so the user should be free to go to another host. */
    void turnedAway(String token) {
        find(token).ifPresent(this::close);
    }

    /** The client of a ticket has logged on as another user. */
    void revoke(Ticket ticket) {
        find(ticket.session(), ticket.fence()).ifPresent(this::close);
    }

    /** A new registration voids all tickets. */
    void clear() {
        List.copyOf(open.values()).forEach(this::close);
    }

    private void close(FileTicket file) {
        if (open.remove(file.ticket.session(), file)) {
            presence.expectBack(file.ticket.session(), false);
        }
    }

    private Optional<FileTicket> find(SessionId session, Fence fence) {
        return Optional.ofNullable(open.get(session))
                .filter(file -> file.ticket.fence().equals(fence));
    }

    private Optional<FileTicket> find(String token) {
        if (!TicketCodec.isForFile(token) || !(TicketCodec.decode(token) instanceof TicketDecoding.Decoded decoded)) {
            return Optional.empty();
        }
        return Optional.ofNullable(open.get(decoded.ticket().session()))
                .filter(file -> MessageDigest.isEqual(
                        file.first.token().getBytes(StandardCharsets.US_ASCII),
                        token.getBytes(StandardCharsets.US_ASCII)));
    }
}
