package io.usher.node.api.security;

import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SiteDomain;
import io.usher.core.model.security.UserDomains;
import io.usher.core.state.BrokerView;
import io.usher.node.condition.Problem;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells administrators how to make the users of a domain those of the site, which Usher must not guess. */
final class DomainWarnings {

    private DomainWarnings() {}

    /** Warns if no user of the provider has an account whose name lacks a domain. Keeping domains ends the warning. */
    static List<Problem> of(BrokerView view) {
        NameForm names = view.names();
        List<String> ofProvider = view.config().values("sign-in.oidc.domains").stream()
                .flatMap(domain -> SiteDomain.of(domain, "").stream())
                .map(SiteDomain::name)
                .toList();
        if (!names.distinct()
                || view.siteSettings().userDomains().domainsKept()
                || ofProvider.isEmpty()
                || ofProvider.stream()
                        .anyMatch(domain -> names.user("user@" + domain).equals("user"))) {
            return List.of();
        }
        return List.of(new Problem(
                "the provider's users of " + ofProvider.getFirst()
                        + " do not get the accounts, desktops and roles of the same names " + where(names.domains()),
                "if those are the same people, run " + commandToJoin(ofProvider.getFirst(), names.domains())));
    }

    /** Names the place of the users who have no domain in their names. */
    static String where(UserDomains domains) {
        return domains.own().isEmpty() ? "without a domain, unless a host reports that domain" : "in " + domains.own();
    }

    /** Returns the command, in quotes, that makes a domain the site's own or an alias of it. */
    static String commandToJoin(String domain, UserDomains domains) {
        UserDomains present = domains.own().isEmpty() ? new SiteDomain(domain, "").aliases() : domains;
        Stream<String> added = Stream.of(domain)
                .filter(other -> !other.equals(present.own()))
                .map(other -> other + "=" + present.own());
        return Stream.concat(present.domainAliases().stream().map(alias -> alias.alias() + "=" + alias.domain()), added)
                .map(UpgradeWarnings::quoted)
                .collect(Collectors.joining(
                        ",", "'usher site config set site.user-domains=keep site.domain-aliases=", "'"));
    }
}
