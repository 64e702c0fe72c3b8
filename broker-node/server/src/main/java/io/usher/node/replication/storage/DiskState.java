package io.usher.node.replication.storage;

import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import java.util.Optional;

/** How the disk of a broker has lately kept up with the log. */
public enum DiskState {
    FAST,
    /** It has delayed several writes, or hung, within the last minute. */
    SLOW,
    /** It has not finished a write for seconds. */
    HANGING;

    /** Returns the problem for an operator; empty for a fast disk. */
    public Optional<Condition> condition() {
        String remedy = "check the disk of its storage directory, and what else uses it";
        return switch (this) {
            case FAST -> Optional.empty();
            case SLOW ->
                Optional.of(ConditionType.DISK_SLOW.of(new Problem(
                        "its disk takes more than half a second for writes, so it avoids being the primary", remedy)));
            case HANGING ->
                Optional.of(ConditionType.DISK_HANGING.of(new Problem("its disk accepts no writes", remedy)));
        };
    }
}
