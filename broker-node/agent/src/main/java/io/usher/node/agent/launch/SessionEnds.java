package io.usher.node.agent.launch;

import io.usher.core.model.health.HealthReport;
import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Learns from the last report of their helpers which sessions have crashed. That is the user's word, so it only names
 * the reason for an end that the agent has seen. Used by one thread.
 */
public final class SessionEnds {
    /** A helper ends as soon as it notices that its X server has gone. */
    private static final Duration LAST_REPORT_TIMEOUT = Duration.ofSeconds(2);

    private final List<Ending> endings = new ArrayList<>();
    private final SequencedSet<String> crashed = new LinkedHashSet<>();

    /** The sessions/{session} of the previous observation, by key. */
    private Map<String, String> observed = Map.of();

    private record Ending(String session, HelperConnection helper, Duration deadline) {}

    SessionEnds() {}

    /** The X server of sessions/{session} has gone. */
    void ended(String session, HelperConnection helper, Duration now) {
        endings.add(new Ending(session, helper, now.plus(LAST_REPORT_TIMEOUT)));
    }

    /** sessions/{session} has an X server, so an earlier crash is not what will end it. */
    void running(String session) {
        crashed.remove(session);
    }

    /** Takes the sessions of a host whose source knows by itself, by their keys, which have crashed. */
    public void observed(List<InventoryEntry> entries, Predicate<String> hasCrashed) {
        Map<String, String> present = new TreeMap<>();
        entries.stream()
                .filter(entry -> !entry.getSession().isEmpty())
                .forEach(entry -> present.put(entry.getKey(), entry.getSession()));
        present.values().forEach(this::running);
        observed.forEach((key, session) -> {
            if (!present.containsKey(key) && hasCrashed.test(key)) {
                crashed.add(session);
            }
        });
        observed = present;
    }

    /** Takes the reports of helpers that have ended, and returns whether no other is still expected to. */
    public boolean settle(Duration now) {
        List<Ending> over = endings.stream()
                .filter(ending -> !ending.helper().isOpen() || now.compareTo(ending.deadline()) >= 0)
                .toList();
        endings.removeAll(over);
        over.stream()
                .filter(ending ->
                        ending.helper().state().filter(HelperState::hasCrashed).isPresent())
                .forEach(ending -> crashed.add(ending.session()));
        while (crashed.size() > HealthReport.MAX_CRASHED) {
            crashed.removeFirst();
        }
        return endings.isEmpty();
    }

    /** Returns the sessions/{session} that have crashed, and that an inventory with these entries ends. */
    public List<String> crashed(List<InventoryEntry> entries) {
        Set<String> listed = entries.stream().map(InventoryEntry::getSession).collect(Collectors.toSet());
        return crashed.stream().filter(session -> !listed.contains(session)).toList();
    }

    /** The brokers have heard of these crashes. */
    public void delivered(List<String> sessions) {
        sessions.forEach(crashed::remove);
    }
}
