package io.usher.node.api.security;

import io.usher.core.decide.upgrade.AccessChange;
import io.usher.core.decide.upgrade.AccessChanges;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.UserDomains;
import io.usher.core.state.BrokerView;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import java.util.List;
import java.util.Locale;

/** Names those whose access an upgrade changes, each with the command that deals with it. */
final class UpgradeWarnings {
    /** The others appear as these go away. */
    private static final int MAX_SHOWN = 10;

    private UpgradeWarnings() {}

    static List<Condition> of(BrokerView view) {
        String dismissal = view.featureLevel().covers(FeatureLevel.ALWAYS_STRICT)
                ? "; to accept all such changes, run 'usher site config unset " + AccessChanges.KEY + "'"
                : "";
        return AccessChanges.open(view).stream()
                .filter(change -> change.kind() != AccessChange.Kind.ENROLLMENT
                        || !EnrollmentWarning.of(view).isSettled())
                .limit(MAX_SHOWN)
                .map(change -> text(change, view))
                .map(problem ->
                        ConditionType.ACCESS_CHANGED.of(new Problem(problem.cause(), problem.remedy() + dismissal)))
                .toList();
    }

    private static Problem text(AccessChange change, BrokerView view) {
        String subject = change.subject();
        String role = change.detail().toLowerCase(Locale.ROOT);
        return switch (change.kind()) {
            case HOST_ACCOUNTS ->
                new Problem(
                        "host accounts keep their roles in the upgrade, although root on any host can create one",
                        "give your"
                                + " staff certificates or directory accounts, and after the upgrade run"
                                + " 'usher site config set security.host-account-roles=false'");
            case TUNNELS ->
                new Problem(
                        "with the upgrade, RDP clients are disconnected when their sign-in ends, within a working day",
                        "run 'usher site config set security.sign-in-lifetime=12h'");
            case ENROLLMENT -> EnrollmentWarning.of(view).text();
            case MACHINE ->
                new Problem(
                        "with the upgrade, the certificate of machine " + subject + " loses the role " + role,
                        "give its programs a credential with 'usher credential create', grant the role to a person"
                                + " if nobody else has it, and run 'usher role revoke " + role + " "
                                + quoted("cn:" + subject)
                                + "'");
            case ROLE_OF_GROUP ->
                new Problem(
                        "with the upgrade, the group " + subject + " loses the role " + role
                                + ", which belongs to a group with a"
                                + " similar name",
                        "if it should have it, run 'usher role grant " + role + " " + quoted("group:" + subject) + "'");
            case RULE_OF_GROUP ->
                new Problem(
                        "with the upgrade, the group " + subject + " no longer matches rule " + change.detail(),
                        "if it should, add its full name to the rule with 'usher export' and 'usher apply'");
            case DOMAIN -> separated(change, AccessChanges.namesAfter(view).domains());
            case ROLE_OF_USER ->
                new Problem(
                        "with the upgrade, the user " + subject + " loses the role " + role
                                + ", which is granted to a name without that domain",
                        "if the user should have it, run 'usher role grant " + role + " " + quoted("user:" + subject)
                                + "'");
            case UNKNOWN_GROUPS, UNKNOWN_CLIENT -> unknown(change);
            case POOL_BLOCK -> blocked(change);
            case AUDITOR ->
                new Problem(
                        "with the upgrade, the auditor " + subject + " can no longer read sign-ins and decisions",
                        "if that is"
                                + " needed, run 'usher role grant reporter " + quoted(subject)
                                + "', which also opens the access record");
        };
    }

    private static Problem separated(AccessChange change, UserDomains domains) {
        return new Problem(
                "with the upgrade, the users of " + change.subject() + " (" + change.detail()
                        + ") lose the accounts, desktops, second factors and rules of the same names "
                        + DomainWarnings.where(domains),
                "if those are the same people, run " + DomainWarnings.commandToJoin(change.subject(), domains));
    }

    private static Problem unknown(AccessChange change) {
        boolean isOfGroups = change.kind() == AccessChange.Kind.UNKNOWN_GROUPS;
        return new Problem(
                "with the upgrade, rule " + change.subject() + " also refuses users whose "
                        + (isOfGroups
                                ? "groups are unknown"
                                : "client does not tell the name or operating system in the rule")
                        + (change.detail().isEmpty() ? "" : ", such as " + change.detail()),
                (isOfGroups
                                ? "users of RDP clients need a recent portal sign-in, and tokens the groups claim"
                                : "browsers tell only the system without its version, and RDP clients nothing")
                        + "; to admit someone anyway, put a rule such as 'known: allow; user=NAME' before it with"
                        + " 'usher export' and 'usher apply'");
    }

    private static Problem blocked(AccessChange change) {
        return new Problem(
                "with the upgrade, resource " + change.subject() + " also blocks the transfers that " + change.detail()
                        + " blocks in the same pool, and opens only in a browser tab",
                "to avoid that, run"
                        + " 'usher resource update "
                        + change.detail() + " --pool POOL' with a pool of its own");
    }

    /** For a shell. Users can name groups, so a name must not be able to add to the command. */
    static String quoted(String name) {
        return name.replaceAll("[^\\p{L}\\p{N}@:=._-]", "\\\\$0");
    }
}
