package io.usher.core.model.security;

import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares groups wherever a match grants something. The name of a group may contain '@' and '\' without having a
 * domain, as {@code IT@Home-Office} and distinguished names do. So only a domain that the site knows counts as one.
 *
 * <p>Commands are decided with this class, so knowing more domains needs a new feature level.
 *
 * @param known the domains, in the spelling of {@link NameForm}
 */
public record GroupNames(NameForm names, List<String> known) {
    private static final Pattern COMMA = Pattern.compile(" *, *");

    public GroupNames {
        known = known.stream().filter(domain -> !domain.isEmpty()).distinct().toList();
    }

    /**
     * A group.
     *
     * @param domain the canonical name of a known domain, or empty
     */
    public record Group(String name, String domain) {}

    /**
     * The rule for the groups of one user. It knows the aliases, the domains of the directory, the provider and
     * Windows, and that of the user.
     *
     * @param user as the source of the groups names the user; never a name that the user can choose
     */
    public static GroupNames of(Site site, String user) {
        NameForm names = NameForm.of(site);
        List<String> known = new ArrayList<>(configured(site.config().orElse(SiteConfig.NONE)));
        names.domains().domainAliases().forEach(alias -> known.addAll(List.of(alias.alias(), alias.domain())));
        return new GroupNames(names, known.stream().map(names::group).toList()).withDomainOf(user);
    }

    /** The rule that also knows the domain of a user. */
    public GroupNames withDomainOf(String user) {
        return new GroupNames(
                names,
                Stream.concat(known.stream(), Stream.of(UserDomains.domainOf(names.group(user))))
                        .toList());
    }

    /** The rule that knows no domain. */
    public static GroupNames withoutDomains(NameForm names) {
        return new GroupNames(names, List.of());
    }

    private static List<String> configured(SiteConfig config) {
        return Stream.of(
                        config.values("sign-in.directory.base").stream().map(GroupNames::domainOfEntry),
                        config.values("sign-in.directory.account").stream().map(UserDomains::domainOf),
                        config.values("sign-in.directory.bind-as").stream().map(UserDomains::domainOf),
                        config.values("sign-in.oidc.domains").stream(),
                        config.values("windows.domain").stream(),
                        config.values("windows.netbios-name").stream())
                .flatMap(domains -> domains)
                .toList();
    }

    /** corp.example for {@code ou=people,dc=corp,dc=example} (RFC 2247). */
    private static String domainOfEntry(String distinguishedName) {
        return COMMA.splitAsStream(NameForm.spelling(distinguishedName))
                .filter(part -> part.startsWith("dc="))
                .map(part -> part.substring("dc=".length()))
                .collect(Collectors.joining("."));
    }

    /** Separates a known domain from the name of a group. */
    public Group parse(String group) {
        String spelled = names.group(group);
        int at = spelled.lastIndexOf('@');
        if (at > 0 && known.contains(spelled.substring(at + 1))) {
            return new Group(spelled.substring(0, at), canonical(spelled.substring(at + 1)));
        }
        int slash = spelled.indexOf('\\');
        String prefix = slash > 0 && slash < spelled.length() - 1 ? longName(spelled.substring(0, slash)) : "";
        return known.contains(prefix)
                ? new Group(spelled.substring(slash + 1), canonical(prefix))
                : new Group(spelled, canonical(""));
    }

    private String canonical(String domain) {
        return names.domains().canonical(longName(domain));
    }

    /** Where domains are dropped there are no aliases, and CORP is the one known domain that begins with "corp.". */
    private String longName(String domain) {
        if (names.domains().domainsKept() || domain.isEmpty() || domain.indexOf('.') >= 0) {
            return domain;
        }
        List<String> longer =
                known.stream().filter(other -> other.startsWith(domain + ".")).toList();
        return longer.size() == 1 ? longer.get(0) : domain;
    }

    /** Where domains are dropped, a name without one stands for that group of each known domain. */
    public boolean isSame(Group one, Group other) {
        boolean lacksDomain = one.domain().isEmpty() || other.domain().isEmpty();
        return one.name().equals(other.name())
                && (one.domain().equals(other.domain())
                        || (lacksDomain && !names.domains().domainsKept()));
    }

    /** Whether two names denote the same group. */
    public boolean isSame(String one, String other) {
        return isSame(parse(one), parse(other));
    }

    /** The name of a group in the form that the site gives to users: without its domain, or with the canonical one. */
    public String form(String group) {
        Group parsed = parse(group);
        return names.domains().domainsKept() && !parsed.domain().isEmpty()
                ? parsed.name() + '@' + parsed.domain()
                : parsed.name();
    }
}
