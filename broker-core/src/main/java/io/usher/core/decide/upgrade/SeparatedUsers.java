package io.usher.core.decide.upgrade;

import io.usher.core.decide.common.KnownDomains;
import io.usher.core.decide.upgrade.AccessChange.Kind;
import io.usher.core.model.broker.Site;
import io.usher.core.model.factor.UserFactors;
import io.usher.core.model.security.AccountNames;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SiteDomain;
import io.usher.core.model.security.UserName;
import io.usher.core.model.security.UserRecord;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SecurityView;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the users who had something only because the site dropped every domain. */
final class SeparatedUsers {
    /** Enough to show every domain, and few enough to be read for each request of the conditions. */
    private static final int MAX_READ = 100_000;

    private static final int MAX_NAMED = 5;

    private final BrokerView view;
    private final NameForm before;
    private final NameForm after;

    SeparatedUsers(BrokerView view, Site site) {
        this.view = view;
        this.before = new NameForm(false, site.settings().userDomains());
        this.after = NameForm.distinct(withDomain(view, site));
    }

    /** The site as the upgrade leaves it: if all of its users have one domain, that is its own. */
    static Site withDomain(BrokerView view, Site site) {
        Site configured = site.withDomainOr(Optional.empty());
        if (configured.domain().isPresent() || NameForm.of(site).distinct()) {
            return configured;
        }
        List<Optional<SiteDomain>> domains =
                users(view).map(SiteDomain::ofUser).distinct().limit(2).toList();
        return domains.size() == 1 ? site.withDomainOr(domains.getFirst()) : configured;
    }

    /** One change for each domain whose users are no longer those without one. */
    Stream<AccessChange> domains() {
        SortedMap<String, SortedSet<String>> byDomain = new TreeMap<>();
        Stream.concat(users(view), KnownDomains.inRules(view))
                .filter(user ->
                        !before.domains().domainsKept() && !before.user(user).equals(after.user(user)))
                .forEach(user -> SiteDomain.ofUser(user)
                        .ifPresent(domain -> byDomain.computeIfAbsent(domain.name(), name -> new TreeSet<>())
                                .add(user)));
        return byDomain.entrySet().stream()
                .map(domain -> new AccessChange(Kind.DOMAIN, domain.getKey(), listed(domain.getValue())));
    }

    private static String listed(SortedSet<String> users) {
        return users.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (users.size() > MAX_NAMED ? " and " + (users.size() - MAX_NAMED) + " more" : "");
    }

    /** The roles that users had under a name without their domain. */
    Stream<AccessChange> roles() {
        RoleTable table = view.roles().with(after);
        return signedIn(view.security())
                .filter(user -> SiteDomain.ofUser(user).isPresent())
                .sorted()
                .distinct()
                .flatMap(user -> table.grants().stream()
                        .filter(grant -> grant.identity().matches("user:" + before.user(user)))
                        .map(RoleGrant::role)
                        .filter(RoleTable.OF_PEOPLE::contains)
                        .distinct()
                        .filter(role -> !table.rolesOf(AccountNames.of(after, user, List.of()))
                                .contains(role))
                        .map(role -> new AccessChange(Kind.ROLE_OF_USER, user, role.name())));
    }

    private static Stream<String> users(BrokerView view) {
        return Stream.concat(
                signedIn(view.security()), KnownDomains.ofDesktops(view).limit(MAX_READ));
    }

    private static Stream<String> signedIn(SecurityView security) {
        Stream<UserName> recorded = Stream.of(
                        security.knownGroups(), security.knownBrowsers(), security.linkedAccounts())
                .flatMap(table -> table.all().stream())
                .map(UserRecord::user);
        return Stream.concat(recorded, security.secondFactors().users().stream().map(UserFactors::user))
                .map(UserName::value)
                .limit(MAX_READ);
    }
}
