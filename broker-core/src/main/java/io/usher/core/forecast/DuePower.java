package io.usher.core.forecast;

import io.usher.core.command.ReviewPower;
import io.usher.core.decide.clone.CloneRules;
import io.usher.core.decide.power.PowerChanges;
import io.usher.core.decide.power.PowerReview;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.UtcOffset;
import io.usher.core.model.host.Host;
import io.usher.core.model.power.PowerAction;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Predicts whether a review of power would have a result, so that the log gets no empty ones. */
public final class DuePower {

    private DuePower() {}

    /**
     * The review to propose now, or none.
     *
     * @param offsetSeconds the present offset from UTC of a time zone, by its name
     */
    public static List<ReviewPower> of(BrokerView view, LogTime now, ToIntFunction<String> offsetSeconds) {
        ReviewPower review = new ReviewPower(view.pools().stream()
                .map(pool -> pool.settings().powerPolicy().timetable().zone())
                .filter(zone -> !zone.isEmpty())
                .distinct()
                .map(zone -> new UtcOffset(zone, offsetSeconds.applyAsInt(zone)))
                .toList());
        return PowerReview.isDue(view, now, review) ? List.of(review) : List.of();
    }

    /** The action for which the primary should call the host's driver now. */
    public static Optional<PowerAction> action(BrokerView view, Host host, LogTime now) {
        return host.power()
                .flatMap(power -> power.dueAction(now))
                .filter(action -> PowerAction.REQUESTS.contains(action) || !CloneRules.isRestored(view, host))
                .filter(action -> !awaitsReport(view, host));
    }

    /** Whether the deletion of the host's machine waits for a load that its agent has measured after the order. */
    public static boolean awaitsReport(BrokerView view, Host host) {
        return CloneRules.awaitsReport(view, host);
    }

    /** Whether the primary should ask the host's driver if its machine is off. */
    public static boolean needsProbe(BrokerView view, Host host, LogTime now) {
        return new PowerChanges(view, LogPosition.NONE, now).needsProbe(host);
    }
}
