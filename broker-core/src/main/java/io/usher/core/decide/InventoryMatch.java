package io.usher.core.decide;

import io.usher.core.command.ReportInventory;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.host.PartialInventory;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.session.EndReason;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.BrokerView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the session for each entry of an inventory. In this order: the session that the agent names; the one that had
 * the same key and user; one of the same user that the host has given no key yet. A session is matched once.
 *
 * <p>A match with an ended session makes the host end it. So a session that was only believed to be over is not
 * matched, and what runs is adopted.
 */
final class InventoryMatch {

    // A user may have a live session here and one that ended unseen: the running one is then the live one.
    private static final Comparator<Session> LIVE_FIRST = Comparator.<Session, Boolean>comparing(
                    session -> session.state() == SessionState.ENDED)
            .thenComparing(Session::id);

    /** Identifies a session that the agent does not name; no key when the host has given none yet. */
    private record Label(String user, Optional<String> key) implements Comparable<Label> {

        @Override
        public int compareTo(Label other) {
            int byUser = user.compareTo(other.user);
            int byPresence = Boolean.compare(key.isPresent(), other.key.isPresent());
            if (byUser != 0 || byPresence != 0) {
                return byUser != 0 ? byUser : byPresence;
            }
            return key.orElse("").compareTo(other.key.orElse(""));
        }
    }

    private final SortedMap<SessionId, Session> unmatched = new TreeMap<>();
    private final SortedMap<String, Session> byKey = new TreeMap<>();
    private final SortedSet<SessionId> matched = new TreeSet<>();

    private final NameForm names;
    private final FeatureLevel level;

    private InventoryMatch(BrokerView view) {
        this.names = view.names();
        this.level = view.featureLevel();
    }

    static InventoryMatch of(BrokerView view, ReportInventory inventory) {
        InventoryMatch match = new InventoryMatch(view);
        if (inventory.partial().isPresent()) {
            match.matchChanges(view, inventory, inventory.partial().get());
            return match;
        }
        view.sessionsOn(inventory.host()).forEach(session -> match.unmatched.put(session.id(), session));
        view.endedSessionsOn(inventory.host()).forEach(session -> match.unmatched.put(session.id(), session));
        match.matchNamed(view, inventory);
        // Agents name all but their newest sessions.
        if (match.byKey.size() < inventory.entries().size()) {
            match.matchUnnamed(inventory);
        }
        return match;
    }

    Optional<Session> sessionOf(InventoryEntry entry) {
        return Optional.ofNullable(byKey.get(entry.key()));
    }

    /** Sessions of the host, live or ended without its knowledge, that the inventory does not list. */
    List<Session> missing() {
        return new ArrayList<>(unmatched.values());
    }

    /** Any other match could take the session of an entry that is not listed, so it waits for a full inventory. */
    private void matchChanges(BrokerView view, ReportInventory inventory, PartialInventory partial) {
        for (SessionId id : partial.gone()) {
            view.session(id)
                    .filter(session -> session.state() != SessionState.ENDED)
                    .filter(session -> session.host().equals(inventory.host()))
                    .ifPresent(session -> unmatched.put(id, session));
        }
        matchNamed(view, inventory);
        byKey.values().removeIf(session -> session.state() == SessionState.ENDED);
    }

    /** A settled session that has ended is matched too when the host still names it. */
    private void matchNamed(BrokerView view, ReportInventory inventory) {
        for (InventoryEntry entry : inventory.entries()) {
            entry.session()
                    .filter(id -> !matched.contains(id))
                    .flatMap(view::session)
                    .filter(this::isMatchable)
                    .filter(session -> session.host().equals(inventory.host()))
                    .filter(session -> names.isSame(session.user(), entry.user()))
                    .ifPresent(session -> match(entry, session));
        }
    }

    private void matchUnnamed(ReportInventory inventory) {
        SortedMap<Label, Deque<Session>> labels = unmatchedByLabel();
        for (InventoryEntry entry : inventory.entries()) {
            matchLabel(entry, new Label(names.user(entry.user()), Optional.of(entry.key())), labels);
        }
        for (InventoryEntry entry : inventory.entries()) {
            matchLabel(entry, new Label(names.user(entry.user()), Optional.empty()), labels);
        }
    }

    /** An index, so that the many sessions of a large host are not searched for each entry. */
    private SortedMap<Label, Deque<Session>> unmatchedByLabel() {
        SortedMap<Label, Deque<Session>> labels = new TreeMap<>();
        unmatched.values().stream()
                .filter(this::isMatchable)
                .sorted(LIVE_FIRST)
                .forEach(session -> labels.computeIfAbsent(
                                new Label(
                                        names.user(session.user()),
                                        session.status().hostKey()),
                                label -> new ArrayDeque<>())
                        .add(session));
        return labels;
    }

    private boolean isMatchable(Session session) {
        return session.status().endReason().map(EndReason::isIntended).orElse(true)
                || !level.covers(FeatureLevel.RETURNING_SESSIONS);
    }

    private void matchLabel(InventoryEntry entry, Label label, SortedMap<Label, Deque<Session>> labels) {
        Deque<Session> sessions = labels.get(label);
        if (sessions != null && !sessions.isEmpty() && !byKey.containsKey(entry.key())) {
            match(entry, sessions.remove());
        }
    }

    private void match(InventoryEntry entry, Session session) {
        byKey.put(entry.key(), session);
        matched.add(session.id());
        unmatched.remove(session.id());
    }
}
