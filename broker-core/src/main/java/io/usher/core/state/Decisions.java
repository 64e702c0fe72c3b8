package io.usher.core.state;

import io.usher.core.model.LogPosition;
import io.usher.core.model.session.Decision;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;

/** The latest decisions. */
final class Decisions {

    // In order of position, which is that of writing. One is written with every assignment and hardly any is read: an
    // index would cost more than it saves.
    private final Deque<Decision> latest = new ArrayDeque<>();
    private final int max;

    /** @param max how many are kept */
    Decisions(int max) {
        this.max = max;
    }

    Optional<Decision> find(LogPosition position) {
        for (Iterator<Decision> newestFirst = latest.descendingIterator(); newestFirst.hasNext(); ) {
            Decision decision = newestFirst.next();
            int order = decision.position().compareTo(position);
            if (order <= 0) {
                return order == 0 ? Optional.of(decision) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** In order of position. */
    Collection<Decision> all() {
        return latest;
    }

    /** Adds a decision that is later than all others, and drops the oldest beyond the bound. */
    void put(Decision decision) {
        latest.add(decision);
        if (latest.size() > max) {
            latest.remove();
        }
    }
}
