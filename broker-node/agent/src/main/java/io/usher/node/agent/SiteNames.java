package io.usher.node.agent;

import io.usher.core.model.security.DomainAlias;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserDomains;
import io.usher.proto.v1.ConnectResponse;

/** Reads the site's rule on which names mean the same user. */
final class SiteNames {

    private SiteNames() {}

    /** Reads the rule from the answer to a registration. Without one, no two names are taken for the same user. */
    static NameForm of(ConnectResponse.Registered registered) {
        return registered.hasUserNames() ? of(registered.getUserNames()) : NameForm.TO_THE_LETTER;
    }

    static NameForm of(ConnectResponse.UserNames names) {
        boolean isKept = names.getUserDomains() == io.usher.proto.v1.UserDomains.USER_DOMAINS_KEEP;
        return new NameForm(
                false,
                new UserDomains(
                        isKept,
                        names.getDomainAliasesList().stream()
                                .map(alias -> new DomainAlias(alias.getAlias(), alias.getDomain()))
                                .toList()));
    }
}
