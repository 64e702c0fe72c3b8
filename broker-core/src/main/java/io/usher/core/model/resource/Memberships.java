package io.usher.core.model.resource;

import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.GroupNames;
import io.usher.core.model.security.GroupNames.Group;
import java.util.List;

/**
 * The groups of a user, prepared for the comparison with those in rules.
 *
 * @param granting for criteria in which a match counts for the user
 * @param restricting for criteria in which it counts against the user
 */
public record Memberships(GroupNames rule, GroupMatch match, List<Group> granting, List<String> restricting) {
    public Memberships {
        granting = List.copyOf(granting);
        restricting = List.copyOf(restricting);
    }

    /** Prepares the groups of a request. */
    public static Memberships of(GroupNames rule, GroupMatch match, List<GroupName> groups) {
        return groups.isEmpty()
                ? new Memberships(rule, match, List.of(), List.of())
                : new Memberships(
                        rule,
                        match,
                        groups.stream()
                                .map(group -> match.granting(group.value(), rule))
                                .toList(),
                        groups.stream()
                                .map(group -> match.restricting(group.value(), rule.names()))
                                .toList());
    }

    /**
     * Whether the user is a member of a group that a rule names.
     *
     * @param restricts whether membership counts against the user
     */
    public boolean contains(String group, boolean restricts) {
        if (restricts && restricting.contains(match.restricting(group, rule.names()))) {
            return true;
        }
        Group named = match.granting(group, rule);
        return (!restricts || match == GroupMatch.KNOWN_DOMAINS)
                && granting.stream().anyMatch(own -> rule.isSame(own, named));
    }
}
