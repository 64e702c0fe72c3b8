package io.usher.core.state;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.DecisionRule;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The latest decisions. Every resize of a browser tab is a reconnect, so those are counted apart. */
final class Decisions {

    // In order of position, which is that of writing. One is written with every assignment and hardly any is read: an
    // index would cost more than it saves.
    private final Deque<Decision> reconnects = new ArrayDeque<>();
    private final Deque<Decision> others = new ArrayDeque<>();
    private final int max;

    /** @param max how many of each kind are kept; below feature level 4, of both together */
    Decisions(int max) {
        this.max = max;
    }

    Optional<Decision> find(LogPosition position) {
        return find(others, position).or(() -> find(reconnects, position));
    }

    private static Optional<Decision> find(Deque<Decision> kind, LogPosition position) {
        for (Iterator<Decision> newestFirst = kind.descendingIterator(); newestFirst.hasNext(); ) {
            Decision decision = newestFirst.next();
            int order = decision.position().compareTo(position);
            if (order <= 0) {
                return order == 0 ? Optional.of(decision) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** In order of position. */
    List<Decision> all() {
        return Stream.concat(others.stream(), reconnects.stream())
                .sorted(Comparator.comparing(Decision::position))
                .toList();
    }

    /** The latest ones that are younger than that, in order of position. Costs no more than their number. */
    List<Decision> youngerThan(Duration age, LogTime now) {
        List<Decision> found = new ArrayList<>();
        for (Deque<Decision> kind : List.of(others, reconnects)) {
            for (Iterator<Decision> newestFirst = kind.descendingIterator(); newestFirst.hasNext(); ) {
                Decision decision = newestFirst.next();
                if (!decision.time().plus(age).isAfter(now)) {
                    break;
                }
                found.add(decision);
            }
        }
        found.sort(Comparator.comparing(Decision::position));
        return found;
    }

    /** Adds a decision that is later than all others, and drops the oldest beyond the bound. */
    void put(Decision decision, FeatureLevel level) {
        boolean isReconnect =
                decision.rule() == DecisionRule.RECONNECTED || decision.rule() == DecisionRule.EXISTING_SESSION;
        Deque<Decision> kind = isReconnect ? reconnects : others;
        kind.add(decision);
        if (kind.size() > max) {
            kind.remove();
        } else if (!level.covers(FeatureLevel.QUIET_RECONNECTS) && others.size() + reconnects.size() > max) {
            boolean isOtherOlder =
                    others.element().position().compareTo(reconnects.element().position()) < 0;
            (isOtherOlder ? others : reconnects).remove();
        }
    }
}
