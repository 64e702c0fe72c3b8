package io.usher.core.model.security;

import io.usher.core.model.Range;
import java.util.List;

/**
 * The meaning of a user's domain: {@code vera}, {@code CORP\vera} and {@code vera@corp.example}.
 *
 * @param domainsKept whether only the aliases count. Otherwise the site drops its own domain, and below feature level 7
 *     every domain
 * @param domainAliases domains that have several names, at most 64, where domains are kept
 */
public record UserDomains(boolean domainsKept, List<DomainAlias> domainAliases) {

    /** Most aliases. */
    public static final int MAX_ALIASES = 64;

    /**
     * The default: hosts with sssd or winbind report users with their domain, and clients send them without, or with
     * its other name.
     */
    public static final UserDomains DROPPED = new UserDomains(false, List.of());

    /** Users of two domains are different, and so are those with a domain and those without. */
    public static final UserDomains KEPT = new UserDomains(true, List.of());

    public UserDomains {
        domainAliases = List.copyOf(domainAliases);
        Range.require("number of domain aliases", domainAliases.size(), 0, MAX_ALIASES);
        if (!domainsKept && !domainAliases.isEmpty()) {
            throw new IllegalArgumentException("domain aliases require that domains are kept, found "
                    + domainAliases.size() + " while domains are dropped");
        }
        List<String> names = domainAliases.stream().map(DomainAlias::alias).toList();
        if (names.stream().distinct().count() != names.size()) {
            throw new IllegalArgumentException("domain aliases must not contain duplicates");
        }
        for (DomainAlias alias : domainAliases) {
            if (names.contains(alias.domain())) {
                throw new IllegalArgumentException(
                        "a name must not be both a domain and an alias, found '" + alias.domain() + "' as both");
            }
        }
    }

    /**
     * The domain in a name; empty for none.
     *
     * @param name in the spelling of {@link NameForm}
     */
    static String domainOf(String name) {
        int at = atOf(name);
        int slash = slashOf(name);
        if (at >= 0) {
            return name.substring(at + 1);
        }
        return slash < 0 ? "" : name.substring(0, slash);
    }

    /**
     * The common part of a domain's short and long name, mostly the first label of the long one: corp for CORP and for
     * corp.example. Empty for none.
     *
     * @param name in the spelling of {@link NameForm}
     */
    public static String shortDomainOf(String name) {
        String domain = domainOf(name);
        int dot = domain.indexOf('.');
        return dot < 0 ? domain : domain.substring(0, dot);
    }

    /** The domain of names that have none; empty if there is no such alias. */
    public String own() {
        return canonical("");
    }

    /** The canonical form of a name in its spelling, below feature level 7. */
    String apply(String name) {
        if (domainAliases.isEmpty() && name.indexOf('@') < 0 && name.indexOf('\\') < 0) {
            return name;
        }
        int at = atOf(name);
        String user = NameForm.spelling(name.substring(slashOf(name) + 1, at < 0 ? name.length() : at));
        if (!domainsKept) {
            return user;
        }
        String domain = canonical(domainOf(name));
        return domain.isEmpty() ? user : user + '@' + domain;
    }

    /** The domain that a name is an alias of, or else that name. */
    String canonical(String domain) {
        for (DomainAlias alias : domainAliases) {
            if (alias.alias().equals(domain)) {
                return alias.domain();
            }
        }
        return domain;
    }

    /** The index at which the domain begins in {@code vera@corp.example}, even with a second '@'; negative for none. */
    private static int atOf(String name) {
        int at = name.indexOf('@', slashOf(name) + 2);
        return at < name.length() - 1 ? at : -1;
    }

    /** Where the domain ends in {@code CORP\vera}; below 0 for none. */
    private static int slashOf(String name) {
        int slash = name.lastIndexOf('\\');
        return slash > 0 && slash < name.length() - 1 ? slash : -1;
    }
}
