package io.usher.core.state;

import io.usher.core.command.UpdateSite;
import io.usher.core.model.LogTime;
import io.usher.core.model.StoredNames;
import io.usher.core.state.encoding.RecordText;
import java.time.Duration;
import java.util.Comparator;

/**
 * Finds, in the audit trail, the leases that hosts got under former settings of the site. A new primary has not seen
 * them.
 *
 * @param lostAfter the longest former lost-after under which a host may still have a lease; zero where there is none
 */
public record PreviousLeases(Duration lostAfter) {

    private static final String LOST_AFTER = "settings.lostAfter";

    /** Reads the trail. A change that has been dropped from it is not found. */
    public static PreviousLeases of(BrokerView view, LogTime now) {
        // The former Site record cannot be used: it is not kept if the site has many networks.
        Duration longest = view.security().audit().stream()
                .filter(entry -> entry.command().equals(StoredNames.of(UpdateSite.class)))
                .flatMap(entry -> entry.changes().stream()
                        .filter(change -> change.field().equals(LOST_AFTER))
                        .map(change -> RecordText.duration(change.before()))
                        .filter(before -> entry.time().plus(before).isAfter(now)))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return new PreviousLeases(longest);
    }
}
