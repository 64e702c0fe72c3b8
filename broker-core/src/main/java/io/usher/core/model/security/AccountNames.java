package io.usher.core.model.security;

import io.usher.core.model.broker.Site;
import java.util.List;
import java.util.stream.Stream;

/** The names by which a user who has signed in at a portal gets roles. */
public final class AccountNames {
    private AccountNames() {}

    /** The user and the groups, each in the site's form and also with its own domain. */
    public static List<String> of(Site site, String user, List<GroupName> groups) {
        NameForm names = NameForm.of(site);
        GroupNames rule = GroupNames.of(site, user);
        Stream<String> ofGroups = groups.stream()
                .map(GroupName::value)
                .flatMap(group -> site.securitySettings().groupsFollowDomains()
                        ? Stream.of(names.group(group), rule.form(group))
                        : Stream.of(names.group(group)));
        return Stream.concat(
                        Stream.of(names.user(user), names.group(user)).map(name -> "user:" + name),
                        ofGroups.map(name -> "group:" + name))
                .distinct()
                .toList();
    }
}
