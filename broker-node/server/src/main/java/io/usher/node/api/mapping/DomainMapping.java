package io.usher.node.api.mapping;

import io.usher.core.model.security.DomainAlias;
import io.usher.core.model.security.UserDomains;
import io.usher.node.api.field.FieldChecks;
import java.util.List;
import java.util.function.Supplier;

/** Maps the settings for the domains of user names. */
final class DomainMapping {

    private DomainMapping() {}

    static Supplier<UserDomains> ofSite(FieldChecks checks, io.usher.proto.v1.Site site) {
        Supplier<Boolean> kept = checks.check("site.user_domains", () -> isKept(site.getUserDomains()));
        Supplier<List<DomainAlias>> aliases = checks.check("site.domain_aliases", () -> {
            List<DomainAlias> read = aliases(site.getDomainAliasesList());
            if (site.getUserDomains() != io.usher.proto.v1.UserDomains.USER_DOMAINS_KEEP && !read.isEmpty()) {
                throw new IllegalArgumentException("must be empty while user_domains are dropped, found " + read.size()
                        + "; set user_domains to keep");
            }
            return new UserDomains(true, read).domainAliases();
        });
        return () -> new UserDomains(kept.get(), aliases.get());
    }

    private static boolean isKept(io.usher.proto.v1.UserDomains domains) {
        return switch (domains) {
            case USER_DOMAINS_UNSPECIFIED, USER_DOMAINS_DROP -> false;
            case USER_DOMAINS_KEEP -> true;
            case UNRECOGNIZED ->
                throw new IllegalArgumentException("must be a value that this broker knows, found another number");
        };
    }

    private static List<DomainAlias> aliases(List<io.usher.proto.v1.DomainAlias> aliases) {
        return aliases.stream()
                .map(alias -> new DomainAlias(alias.getAlias(), alias.getDomain()))
                .toList();
    }

    static io.usher.proto.v1.UserDomains toProto(UserDomains domains) {
        return domains.domainsKept()
                ? io.usher.proto.v1.UserDomains.USER_DOMAINS_KEEP
                : io.usher.proto.v1.UserDomains.USER_DOMAINS_DROP;
    }

    static List<io.usher.proto.v1.DomainAlias> aliases(UserDomains domains) {
        return domains.domainAliases().stream()
                .map(alias -> io.usher.proto.v1.DomainAlias.newBuilder()
                        .setAlias(alias.alias())
                        .setDomain(alias.domain())
                        .build())
                .toList();
    }
}
