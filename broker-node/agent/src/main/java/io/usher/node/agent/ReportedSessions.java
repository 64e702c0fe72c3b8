package io.usher.node.agent;

import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import io.usher.proto.v1.ConnectResponse.Binding;
import io.usher.proto.v1.ConnectResponse.InventoryTaken;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The sessions of the host as the brokers know them, so that only changes need to be sent. Used by the loop alone. */
final class ReportedSessions {

    private List<InventoryEntry> entries = List.of();
    private boolean allowsChanges;

    /**
     * @param gone sessions/{session}
     * @param isNews false if users have only arrived, which the brokers know from their tickets
     */
    record Changes(List<InventoryEntry> entries, List<String> gone, boolean isNews) {}

    /** On a new stream, the broker may be one that takes no changes. */
    void startOver() {
        allowsChanges = false;
    }

    /** Returns whether the brokers have to hear of the present sessions. */
    boolean hasNews(List<InventoryEntry> present) {
        if (present.equals(entries)) {
            return false;
        }
        boolean isNews = changes(present).map(Changes::isNews).orElse(true);
        entries = isNews ? entries : present;
        return isNews;
    }

    /** Returns what has changed; empty if only a full inventory can tell the brokers. */
    Optional<Changes> changes(List<InventoryEntry> present) {
        if (!allowsChanges) {
            return Optional.empty();
        }
        Map<String, InventoryEntry> left = HashMap.newHashMap(entries.size());
        entries.forEach(entry -> left.put(entry.getSession(), entry));
        boolean isNews = false;
        List<InventoryEntry> changed = new ArrayList<>();
        for (InventoryEntry entry : present) {
            if (entry.getSession().isEmpty()) {
                return Optional.empty();
            }
            InventoryEntry known = left.remove(entry.getSession());
            if (!entry.equals(known)) {
                changed.add(entry);
                isNews |= known != null || !Presence.isOfArrival(entry.getKey());
            }
        }
        return Optional.of(new Changes(changed, left.keySet().stream().sorted().toList(), isNews || !left.isEmpty()));
    }

    /**
     * Takes the answer to an inventory, and returns whether the brokers have found the session that each entry names.
     *
     * @param all the sessions of the host when it was sent
     * @param sent those of them that it had
     */
    boolean answered(List<InventoryEntry> all, List<InventoryEntry> sent, InventoryTaken answer) {
        Map<String, String> bound =
                answer.getBindingsList().stream().collect(Collectors.toMap(Binding::getKey, Binding::getSession));
        boolean isAgreed = sent.stream().allMatch(entry -> entry.getSession().equals(bound.get(entry.getKey())));
        entries = all;
        allowsChanges = isAgreed && answer.getTerms().getPartialInventories();
        return isAgreed;
    }
}
