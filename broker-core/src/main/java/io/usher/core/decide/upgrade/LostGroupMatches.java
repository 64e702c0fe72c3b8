package io.usher.core.decide.upgrade;

import io.usher.core.decide.upgrade.AccessChange.Kind;
import io.usher.core.model.broker.Site;
import io.usher.core.model.resource.CriterionKind;
import io.usher.core.model.resource.Filter;
import io.usher.core.model.resource.GroupMatch;
import io.usher.core.model.resource.Memberships;
import io.usher.core.model.security.AccountNames;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SiteDomain;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the groups of recent sign-ins that matched a role or rule only because any domain was dropped. */
final class LostGroupMatches {
    private final BrokerView view;
    private final NameForm before;
    private final NameForm after;

    /** By the form that their groups had when any domain was dropped. */
    private final Map<String, List<Grant>> grants = new TreeMap<>();

    /** A criterion that counts for the members of its groups. */
    private record Grant(String rule, List<String> groups) {}

    LostGroupMatches(BrokerView view, Site site) {
        this.view = view;
        this.before = new NameForm(false, site.settings().userDomains());
        this.after = NameForm.distinct(SeparatedUsers.withDomain(view, site));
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
                                .forEach(group -> grants.computeIfAbsent(before.user(group), form -> new ArrayList<>())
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
        String dropped = before.user(group);
        if (dropped.equals(after.group(group)) && SiteDomain.ofUser(dropped).isEmpty()) {
            return Stream.empty();
        }
        RoleTable table = view.roles().with(after);
        return table.grants().stream()
                .filter(grant -> grant.identity().matches("group:" + dropped))
                .map(RoleGrant::role)
                .filter(RoleTable.OF_PEOPLE::contains)
                .filter(role -> !table.rolesOf(
                                AccountNames.of(after, known.user().value(), known.groups()))
                        .contains(role))
                .map(role -> new AccessChange(Kind.ROLE_OF_GROUP, NameForm.fold(group), role.name()));
    }

    private Stream<AccessChange> rules(KnownGroups known, String group) {
        return grants.getOrDefault(before.user(group), List.of()).stream()
                .filter(grant -> !grant.groups().contains(group) && !stillMatches(grant, known))
                .map(grant -> new AccessChange(Kind.RULE_OF_GROUP, group, grant.rule()));
    }

    private boolean stillMatches(Grant grant, KnownGroups known) {
        Memberships own = Memberships.of(after, GroupMatch.KNOWN_DOMAINS, known.groups());
        return grant.groups().stream().anyMatch(group -> own.contains(group, false));
    }
}
