package io.usher.node.accessrecord;

import io.usher.core.model.AddressRange;
import io.usher.core.model.security.NameForm;
import java.util.Optional;
import java.util.Set;

/**
 * Selects events. An empty set or text matches all.
 *
 * @param startTime inclusive, in milliseconds since 1970
 * @param endTime exclusive
 * @param names the rule by which names denote the same user
 * @param user in the form of that rule
 */
public record EventFilter(
        long startTime,
        long endTime,
        Set<AccessKind> kinds,
        NameForm names,
        String user,
        String resource,
        String host,
        Optional<AddressRange> network) {
    /** Matches every event. */
    public static final EventFilter ALL =
            new EventFilter(0, Long.MAX_VALUE, Set.of(), NameForm.TO_THE_LETTER, "", "", "", Optional.empty());

    /** Whether the period has a moment between two, which are inclusive. */
    boolean overlaps(long from, long to) {
        return from < endTime && to >= startTime;
    }

    /** The same filter with another start. */
    EventFilter since(long time) {
        return new EventFilter(time, endTime, kinds, names, user, resource, host, network);
    }

    boolean matches(Line line) {
        long time = line.time();
        return overlaps(time, time)
                && (kinds.isEmpty() || kinds.contains(line.kind()))
                && (resource.isEmpty() || resource.equals(line.resource()))
                && (host.isEmpty() || host.equals(line.host()))
                && (user.isEmpty() || user.equals(names.user(line.user())))
                && (network.isEmpty() || network.get().contains(line.address()));
    }
}
