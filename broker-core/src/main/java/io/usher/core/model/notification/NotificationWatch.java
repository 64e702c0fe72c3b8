package io.usher.core.model.notification;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import java.util.Optional;

/**
 * The state of a notification rule.
 *
 * @param raised the open notification, if there is one
 * @param turned since when the measure has called for a change: to raise a notification, or to resolve it
 */
public record NotificationWatch(Optional<LogPosition> raised, Optional<LogTime> turned) {

    /** No open notification, and no reason for one. */
    public static final NotificationWatch CALM = new NotificationWatch(Optional.empty(), Optional.empty());
}
