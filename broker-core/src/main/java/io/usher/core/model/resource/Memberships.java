package io.usher.core.model.resource;

import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.NameForm;
import java.util.List;

/**
 * The groups of a user, prepared for the comparison with those in rules.
 *
 * @param granting for criteria in which a match counts for the user
 */
public record Memberships(NameForm names, GroupMatch match, List<GroupName> groups, List<String> granting) {
    public Memberships {
        groups = List.copyOf(groups);
        granting = List.copyOf(granting);
    }

    /** Prepares the groups of a request. */
    public static Memberships of(NameForm names, GroupMatch match, List<GroupName> groups) {
        return new Memberships(
                names,
                match,
                groups,
                groups.isEmpty()
                        ? List.of()
                        : groups.stream()
                                .map(group -> match.granting(group.value(), names))
                                .toList());
    }

    /**
     * Whether the user is a member of a group that a rule names.
     *
     * @param restricts whether membership counts against the user
     */
    public boolean contains(String group, boolean restricts) {
        return restricts
                ? groups.stream().anyMatch(own -> match.restricts(group, own.value(), names))
                : granting.contains(match.granting(group, names));
    }
}
