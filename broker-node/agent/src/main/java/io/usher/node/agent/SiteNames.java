package io.usher.node.agent;

import io.usher.core.model.security.DomainAlias;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SiteDomain;
import io.usher.core.model.security.UserDomains;
import io.usher.proto.v1.ConnectResponse;
import java.util.Optional;

/** Reads the site's rule on which names mean the same user. */
final class SiteNames {

    private SiteNames() {}

    /** Reads the rule from the answer to a registration. Without one, no two names are taken for the same user. */
    static NameForm of(ConnectResponse.Registered registered, Optional<SiteDomain> ofHost) {
        return registered.hasUserNames() ? of(registered.getUserNames(), ofHost) : NameForm.TO_THE_LETTER;
    }

    /** @param ofHost counts at once where the site is about to adopt it, so that no user loses a desktop meanwhile */
    static NameForm of(ConnectResponse.UserNames names, Optional<SiteDomain> ofHost) {
        boolean isKept = names.getUserDomains() == io.usher.proto.v1.UserDomains.USER_DOMAINS_KEEP;
        NameForm rule = new NameForm(
                false,
                new UserDomains(
                        isKept,
                        names.getDomainAliasesList().stream()
                                .map(alias -> new DomainAlias(alias.getAlias(), alias.getDomain()))
                                .toList()),
                names.getDistinct());
        return ofHost.filter(any -> rule.awaitsDomain())
                .map(own -> NameForm.distinct(own.aliases()))
                .orElse(rule);
    }
}
