package io.usher.node.api.security;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.resource.CriterionKind;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.SecuritySettings;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the rules about accounts that a new site has, and that an upgraded one lacks although they concern it. */
record AccountWarnings(BrokerView view) {
    /** One source of accounts spells all its groups alike, so a sample is enough. */
    private static final int SAMPLED_USERS = 200;

    List<String> warnings() {
        SecuritySettings settings = view.securitySettings();
        String run =
                view.featureLevel().covers(FeatureLevel.ACCOUNT_PROTECTION) ? "run " : "run 'usher site upgrade' and ";
        List<String> warnings = new ArrayList<>();
        if (!settings.groupsFollowDomains() && hasQualifiedGroups()) {
            warnings.add("groups are compared with their domain, so a rule or role for 'staff' can miss"
                    + " 'staff@corp.example'; check who would gain access, then " + run
                    + "'usher security update --groups-follow-domains'");
        }
        // A site that is not strict has a more urgent warning.
        if (settings.strict() && !settings.restrictAuditors() && view.roles().count(Role.AUDITOR) > 0) {
            warnings.add("auditors can read sign-ins and decisions, which show who worked when; grant the role"
                    + " reporter to those who need them, then " + run + "'usher security update --restrict-auditors'");
        }
        if (settings.strict() && !settings.closeTunnels() && view.roles().count(Role.PORTAL) > 0) {
            warnings.add("a user who is disabled or signed out keeps an open RDP client; check that sign-ins last a"
                    + " working day, then " + run + "'usher security update --close-tunnels'");
        }
        return warnings;
    }

    private boolean hasQualifiedGroups() {
        Stream<String> ofUsers = view.security().knownGroups().all().stream()
                .limit(SAMPLED_USERS)
                .flatMap(known -> known.groups().stream())
                .map(GroupName::value);
        return Stream.concat(ofUsers, groupsInRules())
                .anyMatch(group -> !view.names().user(group).equals(view.names().group(group)));
    }

    private Stream<String> groupsInRules() {
        return Stream.concat(
                        view.resources().stream()
                                .map(resource -> resource.settings().filter()),
                        view.folders().stream().map(folder -> folder.settings().filter()))
                .flatMap(filter -> filter.rules().stream())
                .flatMap(rule -> rule.criteria().stream())
                .filter(criterion -> criterion.kind() == CriterionKind.GROUP)
                .flatMap(criterion -> criterion.objects().stream());
    }
}
