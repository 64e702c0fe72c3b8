package io.usher.node.agent;

import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Fence;
import io.usher.node.agent.session.HostConnection;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.ticket.Fingerprint;
import io.usher.node.ticket.Ticket;
import io.usher.proto.v1.ConnectResponse.RedeemResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a client from logging on as another user than its ticket's. The logon is inside TLS, so the check comes after
 * it: a client that has reached the desktop of another user is disconnected, and a new desktop whose owner had no
 * ticket is ended. An existing desktop stays, since it may hold unsaved work. Used by the loop alone.
 */
final class OwnerCheck {
    private static final Logger LOG = LoggerFactory.getLogger(OwnerCheck.class);
    /** A desktop appears within this time after its client has left, even on a busy host. */
    private static final Duration REMEMBERED = Duration.ofMinutes(1);
    /** For xrdp to connect a client to its new desktop. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** One failure may only mean that the desktop or the connection was too new to be listed. */
    private static final int MAX_FAILED_TRACES = 3;

    private final Host host;
    private final Map<Fence, Visit> visits = new HashMap<>();
    /** When each desktop that has to be ended was first seen, by its key. */
    private final Map<String, Duration> uninvited = new HashMap<>();

    private List<ObservedSession> desktops = List.of();
    /**
     * As the latest answer said, so that it also holds for users who are admitted while no broker answers. Only a
     * broker of 1.0.0 may ask for no check. It then sends no owner prefix, without which shortened names would be
     * refused.
     */
    private boolean isRequired = true;

    /** What the check needs of the rest of the agent. No method blocks. */
    interface Host {
        NameForm names();

        /** Ends a session by force. */
        void reset(String key);

        /** The client of a ticket has logged on as the ticket's user. */
        void confirmed(Ticket ticket);

        /** The client of a ticket has left without that. */
        void abandoned(Ticket ticket);
    }

    /** The use of one ticket. */
    private static final class Visit {
        private final Ticket ticket;
        private final Duration admitted;
        private Duration lastSeen;
        private Optional<RedeemResult> answer = Optional.empty();
        private Optional<Client> client = Optional.empty();
        private boolean isConfirmed;
        private boolean hasHadDesktop;
        private int failedTraces;

        Visit(Ticket ticket, Duration now) {
            this.ticket = ticket;
            this.admitted = now;
            this.lastSeen = now;
        }
    }

    private record Client(HostConnection connection, Runnable close) {}

    OwnerCheck(Host host) {
        this.host = host;
    }

    /** Takes the brokers' answer to a ticket, and returns whether its client has yet to prove to be the user. */
    boolean admitted(Ticket ticket, RedeemResult result, Duration now) {
        isRequired = result.getCheckOwner();
        Visit visit = visit(ticket, now);
        if (visit.answer.isPresent()) {
            // The client of an .rdp file is back, and may log on as anybody again.
            visit.isConfirmed = false;
            visit.failedTraces = 0;
            visit.lastSeen = now;
        }
        visit.answer = Optional.of(result);
        return isOpen(visit);
    }

    /** Follows a client that the agent has connected to the session host. */
    void reached(Ticket ticket, HostConnection connection, Runnable close, Duration now) {
        visit(ticket, now).client = Optional.of(new Client(connection, close));
    }

    private Visit visit(Ticket ticket, Duration now) {
        return visits.computeIfAbsent(ticket.fence(), first -> new Visit(ticket, now));
    }

    void left(Fence ticket, Duration now) {
        Visit visit = visits.get(ticket);
        if (visit != null) {
            visit.client = Optional.empty();
            visit.lastSeen = now;
        }
    }

    /** Takes a new list of sessions. */
    void observed(List<ObservedSession> sessions, Duration now) {
        Set<String> known = keys(desktops);
        desktops = sessions;
        uninvited.keySet().retainAll(keys(sessions));
        for (ObservedSession desktop : sessions) {
            if (!known.contains(desktop.key()) && isUninvited(desktop)) {
                uninvited.put(desktop.key(), now);
            }
            if (isDue(desktop, now)) {
                LOG.warn("ending the new session key={}: its user={} had no ticket", desktop.key(), desktop.user());
                uninvited.remove(desktop.key());
                host.reset(desktop.key());
            }
        }
        visits.values().stream()
                .filter(visit -> !visit.hasHadDesktop)
                .forEach(visit -> visit.hasHadDesktop = sessions.stream().anyMatch(desktop -> isFor(visit, desktop)));
        List<Visit> over = visits.values().stream()
                .filter(visit ->
                        visit.client.isEmpty() && now.minus(visit.lastSeen).compareTo(REMEMBERED) > 0)
                .toList();
        over.forEach(visit -> visits.remove(visit.ticket.fence()));
        over.stream().filter(visit -> !visit.isConfirmed).forEach(visit -> host.abandoned(visit.ticket));
    }

    private static Set<String> keys(List<ObservedSession> sessions) {
        return sessions.stream().map(ObservedSession::key).collect(Collectors.toSet());
    }

    /**
     * Whether to end a desktop now. If it ends before xrdp has connected the client to it, xrdp keeps the client and
     * tries that display for minutes, by when it may be another user's.
     */
    private boolean isDue(ObservedSession desktop, Duration now) {
        Duration since = uninvited.get(desktop.key());
        return since != null
                && (desktop.state() != ObservedState.DISCONNECTED
                        || waiting().isEmpty()
                        || now.minus(since).compareTo(CONNECT_TIMEOUT) >= 0);
    }

    /** Needs no connection, which the client may have closed before any observation. */
    private boolean isUninvited(ObservedSession desktop) {
        return desktop.display()
                        .filter(display -> visits.values().stream()
                                .anyMatch(visit -> isOpen(visit) && visit.admitted.compareTo(display.started()) <= 0))
                        .isPresent()
                && visits.values().stream().noneMatch(visit -> mayStartDesktop(visit) && isFor(visit, desktop));
    }

    /** A ticket is used up once its user has had a desktop and its client has left. */
    private static boolean mayStartDesktop(Visit visit) {
        return visit.client.isPresent() || !visit.hasHadDesktop;
    }

    /** Returns the connections whose desktop has to be found. */
    Set<HostConnection> unconfirmed() {
        return waiting().stream()
                .map(visit -> visit.client.orElseThrow().connection())
                .collect(Collectors.toSet());
    }

    /** Takes the keys of the desktops that those connections have reached. */
    void traced(Map<HostConnection, Set<String>> reached) {
        for (Visit visit : waiting()) {
            Optional.ofNullable(reached.get(visit.client.orElseThrow().connection()))
                    .ifPresentOrElse(keys -> judge(visit, keys), () -> visit.failedTraces = 0);
        }
    }

    /** The host cannot tell which desktops the connections have reached. A user may have caused that. */
    void notTraced() {
        waiting().forEach(OwnerCheck::traceFailed);
    }

    private void judge(Visit visit, Set<String> keys) {
        List<ObservedSession> reached = desktops.stream()
                .filter(desktop -> keys.contains(desktop.key()))
                .toList();
        Optional<ObservedSession> foreign =
                reached.stream().filter(desktop -> !isFor(visit, desktop)).findFirst();
        if (foreign.isPresent()) {
            disconnect(visit, "it logged on as user=" + foreign.get().user() + ", whose ticket it is not");
        } else if (reached.isEmpty() || reached.size() < keys.size()) {
            traceFailed(visit);
        } else {
            visit.isConfirmed = true;
            host.confirmed(visit.ticket);
        }
    }

    private static void traceFailed(Visit visit) {
        if (++visit.failedTraces >= MAX_FAILED_TRACES) {
            disconnect(visit, "the owner of its desktop cannot be checked");
        }
    }

    private static void disconnect(Visit visit, String why) {
        LOG.warn("disconnecting the client of session={}: {}", visit.ticket.session(), why);
        visit.client.orElseThrow().close().run();
    }

    private List<Visit> waiting() {
        return visits.values().stream()
                .filter(visit -> isOpen(visit) && visit.client.isPresent())
                .toList();
    }

    private boolean isOpen(Visit visit) {
        return !visit.isConfirmed
                && visit.answer.map(RedeemResult::getCheckOwner).orElse(isRequired);
    }

    private boolean isFor(Visit visit, ObservedSession desktop) {
        return isOwner(desktop.user(), visit.ticket, visit.answer, host.names());
    }

    /** @param answer of the brokers to the ticket, which itself has only a fingerprint of the name */
    static boolean isOwner(UserName account, Ticket ticket, Optional<RedeemResult> answer, NameForm names) {
        String owner = NameForm.lowerCase(account.value());
        return answer.map(known -> names.user(known.getUser()).equals(names.user(owner))
                        || (!known.getOwnerPrefix().isEmpty() && owner.startsWith(known.getOwnerPrefix())))
                .orElseGet(() -> ticket.user().equals(Fingerprint.of(names.user(owner))));
    }
}
