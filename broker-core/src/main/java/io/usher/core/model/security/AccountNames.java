package io.usher.core.model.security;

import io.usher.core.model.broker.Site;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The names by which a user who has signed in at a portal gets roles. */
public final class AccountNames {
    private static final String USER = "user:";
    private static final String GROUP = "group:";

    private AccountNames() {}

    /** The user and the groups, each in the site's form and as its source writes it. */
    public static List<String> of(Site site, String user, List<GroupName> groups) {
        NameForm names = NameForm.of(site);
        // Roles are not decided in the log, so they need not wait for the upgrade. Until then no host can tell the
        // domain.
        return of(
                names.distinct() ? names : NameForm.distinct(site.withDomainOr(SiteDomain.ofUser(user))), user, groups);
    }

    /** The same by a given rule. */
    public static List<String> of(NameForm names, String user, List<GroupName> groups) {
        return Stream.concat(
                        Stream.of(USER + names.user(user), USER + NameForm.fold(user)),
                        groups.stream()
                                .map(GroupName::value)
                                .flatMap(group -> Stream.of(GROUP + names.group(group), GROUP + NameForm.fold(group))))
                .distinct()
                .toList();
    }

    /** The names, and every spelling of their users and groups with a domain. */
    static List<String> spellings(NameForm names, Collection<String> all) {
        return all.stream()
                .flatMap(name -> Stream.concat(Stream.of(name), spellings(names, name)))
                .distinct()
                .toList();
    }

    private static Stream<String> spellings(NameForm names, String name) {
        if (name.startsWith(USER)) {
            return names.spellingsOfUser(name.substring(USER.length())).map(USER::concat);
        }
        return name.startsWith(GROUP)
                ? names.spellingsOfGroup(name.substring(GROUP.length())).map(GROUP::concat)
                : Stream.empty();
    }

    /** Whether a name or a pattern is that of users or groups. */
    static boolean isOfAccount(String name) {
        return name.startsWith(USER) || name.startsWith(GROUP);
    }
}
