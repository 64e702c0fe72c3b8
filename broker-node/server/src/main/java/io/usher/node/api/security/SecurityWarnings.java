package io.usher.node.api.security;

import io.usher.core.model.security.Role;
import io.usher.core.state.BrokerView;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import java.util.ArrayList;
import java.util.List;

/** Finds settings that leave the site less protected than a new one, and machines that are locked out. */
public final class SecurityWarnings {

    private SecurityWarnings() {}

    /** Returns each problem with the command that corrects it. */
    public static List<Condition> of(BrokerView view) {
        List<Condition> found = new ArrayList<>(ConditionType.SECURITY_SETTINGS.ofEach(settings(view)));
        found.addAll(UpgradeWarnings.of(view));
        found.addAll(HostIdentityWarnings.of(view));
        found.addAll(ConditionType.CERTIFICATE.ofEach(new LockedOutMachines(view).warnings()));
        return found;
    }

    private static List<Problem> settings(BrokerView view) {
        List<Problem> warnings = new ArrayList<>(DomainWarnings.of(view));
        if (view.roles().rolesOf(List.of("ou:gateways")).contains(Role.PORTAL)) {
            warnings.add(new Problem(
                    "every gateway has the role portal, and so can sign in as any user",
                    "run 'usher role grant"
                            + " portal cn:NAME' for each existing portal, 'usher role grant portal ou:portals' for new"
                            + " ones, and then 'usher role revoke portal ou:gateways'"));
        }

        return warnings;
    }
}
