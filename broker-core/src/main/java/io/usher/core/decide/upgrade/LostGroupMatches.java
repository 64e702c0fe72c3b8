package io.usher.core.decide.upgrade;

import io.usher.core.decide.upgrade.AccessChange.Kind;
import io.usher.core.model.broker.Site;
import io.usher.core.model.resource.CriterionKind;
import io.usher.core.model.resource.Filter;
import io.usher.core.model.resource.GroupMatch;
import io.usher.core.model.resource.Memberships;
import io.usher.core.model.security.AccountNames;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.GroupNames;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the groups of recent sign-ins that matched a role or rule only because an unknown domain was dropped. */
final class LostGroupMatches {
    private final BrokerView view;
    private final Site site;
    private final NameForm names;

    /** By the form that their groups had when any domain was dropped. */
    private final Map<String, List<Grant>> grants = new TreeMap<>();

    /** A criterion that counts for the members of its groups. */
    private record Grant(String rule, List<String> groups) {}

    LostGroupMatches(BrokerView view, Site site) {
        this.view = view;
        this.site = site;
        this.names = view.names();
        view.folders()
                .forEach(folder ->
                        index("folder " + folder.id(), folder.settings().filter()));
        view.resources()
                .forEach(resource ->
                        index("resource " + resource.id(), resource.settings().filter()));
    }

    private void index(String owner, Filter filter) {
        filter.rules()
                .forEach(rule -> rule.criteria().stream()
                        .filter(criterion ->
                                criterion.kind() == CriterionKind.GROUP && !criterion.restricts(rule.effect()))
                        .forEach(criterion -> criterion
                                .objects()
                                .forEach(group -> grants.computeIfAbsent(names.user(group), form -> new ArrayList<>())
                                        .add(new Grant(rule.id() + " of " + owner, criterion.objects())))));
    }

    Stream<AccessChange> find() {
        return view.security().knownGroups().all().stream()
                .flatMap(known -> known.groups().stream()
                        .map(GroupName::value)
                        .flatMap(group -> Stream.concat(roles(known, group), rules(known, group))))
                .distinct();
    }

    private Stream<AccessChange> roles(KnownGroups known, String group) {
        String dropped = names.user(group);
        if (dropped.equals(names.group(group))) {
            return Stream.empty();
        }
        Set<Role> before = view.roles().rolesOf(List.of("group:" + dropped));
        if (before.isEmpty()) {
            return Stream.empty();
        }
        Set<Role> after =
                view.roles().rolesOf(AccountNames.of(site, known.user().value(), known.groups()));
        return RoleTable.OF_PEOPLE.stream()
                .filter(role -> before.contains(role) && !after.contains(role))
                .map(role -> new AccessChange(Kind.ROLE_OF_GROUP, names.group(group), role.name()));
    }

    private Stream<AccessChange> rules(KnownGroups known, String group) {
        return grants.getOrDefault(names.user(group), List.of()).stream()
                .filter(grant -> !grant.groups().contains(group) && !stillMatches(grant, known))
                .map(grant -> new AccessChange(Kind.RULE_OF_GROUP, group, grant.rule()));
    }

    private boolean stillMatches(Grant grant, KnownGroups known) {
        Memberships own =
                Memberships.of(GroupNames.of(site, known.user().value()), GroupMatch.KNOWN_DOMAINS, known.groups());
        return grant.groups().stream().anyMatch(group -> own.contains(group, false));
    }
}
