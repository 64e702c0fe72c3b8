package io.usher.node.api.access;

import io.usher.core.model.security.Role;
import io.usher.core.state.BrokerView;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Denial;
import java.util.Set;
import java.util.function.Function;

/** Keeps sign-ins and past decisions, which show who worked when, from auditors: monitoring has that role. */
public final class ActivityScope {
    private static final Set<Role> ALLOWED = Set.of(Role.ADMIN, Role.OPERATOR, Role.REPORTER);

    private ActivityScope() {}

    /** Returns a query that fails unless the present caller may see what users did. */
    public static <T> Function<BrokerView, T> guarded(String action, Function<BrokerView, T> query) {
        Caller caller = Caller.current();
        return view -> {
            // Until an upgrade is finished, auditors keep what they had.
            if (!caller.hasAny(ALLOWED) && view.securitySettings().restrictAuditors()) {
                throw Denial.of(action, ALLOWED, caller).because("it shows who worked when");
            }
            return query.apply(view);
        };
    }
}
