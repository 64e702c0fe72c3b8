package io.usher.core.state;

import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.session.Session;
import java.util.Optional;

/** Computes when an unattended session is to be logged off; never while its user is reconnecting. */
public interface LogOffTime {

    /** Empty for never. The view may be a draft, which shows the effect of other timeouts. */
    static Optional<LogTime> of(BrokerView view, Session session) {
        if (!session.state().isConfirmed()) {
            return Optional.empty();
        }
        Optional<LogTime> due = view.policyOf(view.host(session.host()).orElseThrow())
                .logOffTime(session, isOfApplications(view, session));
        return view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS) && session.isAwaited()
                ? due.map(time -> time.max(session.leaseEnds()))
                : due;
    }

    /** Whether only applications are open in it; a deleted resource does not count as one. */
    private static boolean isOfApplications(BrokerView view, Session session) {
        return session.resource().isPresent() && session.resources().stream().allMatch(id -> isApplication(view, id));
    }

    private static boolean isApplication(BrokerView view, ResourceId id) {
        return view.resource(id)
                .filter(resource -> resource.kind() == ResourceKind.APPLICATION)
                .isPresent();
    }
}
