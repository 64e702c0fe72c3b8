package io.usher.node.accessrecord;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Follows which resource the connection of each session serves. After an application has failed to start, that is the
 * one before it again. For one thread.
 */
final class ResourcesInUse {
    private final Map<String, Use> bySession = new HashMap<>();

    /** @param isSelected whether the filter of the report matched its connection */
    record Use(String resource, boolean isSelected, Optional<Use> former) {}

    /** Takes the next event, and returns the use that it shows to have failed. */
    Optional<Use> take(Line line, AccessKind kind, boolean isSelected) {
        if (kind == AccessKind.CONNECT) {
            connected(line, isSelected);
        } else if (kind == AccessKind.SESSION_END) {
            bySession.remove(line.session());
        } else if (kind == AccessKind.LOGON_FAILED && line.detail().equals(LogonFailureEvents.APPLICATION_FAILED)) {
            Optional<Use> failed = Optional.ofNullable(bySession.get(line.session()))
                    .filter(use -> use.resource().equals(line.resource()));
            failed.ifPresent(use ->
                    bySession.compute(line.session(), (id, same) -> use.former().orElse(null)));
            return failed;
        }
        return Optional.empty();
    }

    private void connected(Line line, boolean isSelected) {
        Optional<Use> latest = Optional.ofNullable(bySession.get(line.session()));
        if (latest.isPresent() || bySession.size() < Totals.MAX_CONNECTIONS) {
            String resource = line.resource();
            Optional<Use> former = latest.flatMap(use -> use.resource().equals(resource)
                    ? use.former()
                    : Optional.of(new Use(use.resource(), use.isSelected(), Optional.empty())));
            bySession.put(line.session(), new Use(resource, isSelected, former));
        }
    }
}
