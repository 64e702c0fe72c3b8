package io.usher.core.model.security;

import java.util.List;
import java.util.stream.Stream;

/**
 * The identity of users and groups, as far as domains decide it. Names of different domains denote different users and
 * groups, unless the domains are aliases. A name without a domain belongs to the site's own domain, if it has one.
 *
 * <p>A form leaves out only the own domain, and keeps everything that it cannot interpret. So no name can be chosen to
 * have the form of another. All names are in the spelling of {@link NameForm}.
 *
 * @param table the aliases, of which the empty one names the own domain. Domains that are not kept stand for a site
 *     that has yet to learn its own
 */
record DomainRule(UserDomains table) {

    /** A name in its parts; the domain is empty for none. */
    private record Parts(String name, String domain) {}

    /** The form of a user: {@code vera} in the own domain, and {@code vera@partner.example} in another. */
    String user(String user) {
        if (!hasSeparator(user)) {
            return user;
        }
        int slash = user.indexOf('\\');
        Parts inner = beforeAt(user.substring(slash + 1));
        String prefix = slash < 0 ? "" : user.substring(0, slash);
        String domain = table.canonical(inner.domain().isEmpty() ? prefix : inner.domain());
        boolean isAmbiguous = slash == 0
                || inner.name().isEmpty()
                || hasSeparator(inner.name())
                || hasSeparator(domain)
                || (slash > 0 && !table.canonical(prefix).equals(domain));
        return isAmbiguous ? user : form(inner.name(), domain);
    }

    /**
     * The form of a group. Its name may contain separators without having a domain, as {@code IT@Home-Office} and
     * distinguished names do. So only a domain in the table counts as one, and after an '@' no short name of it.
     */
    String group(String group) {
        Parts suffixed = beforeAt(group);
        String suffix = suffixed.domain();
        if (isListed(suffix) && (isDnsName(suffix) || suffix.equals(table.canonical(suffix)))) {
            return form(suffixed.name(), table.canonical(suffix));
        }
        Parts prefixed = afterPrefix(group);
        return isListed(prefixed.domain()) ? form(prefixed.name(), table.canonical(prefixed.domain())) : group;
    }

    /** Whether a user may be the one whom a rule denies: under winbind's separator, or before the domain is known. */
    boolean mayBeUser(String denied, String user) {
        return user(denied).equals(user(group(user)))
                || user(group(denied)).equals(user(user))
                || user(denied).equals(user(user))
                || (!table.domainsKept() && mayBeSame(split(denied), split(user)));
    }

    /** Whether a group may be the one that a rule denies. One without a domain is denied in every domain. */
    boolean mayBeGroup(String denied, String group) {
        Parts named = split(denied);
        Parts own = split(group);
        return group(denied).equals(group(group))
                || denied.equals(own.name())
                || mayBeSame(named, own.domain().isEmpty() ? new Parts(own.name(), table.own()) : own);
    }

    /** A short name may stand for any DNS name that has no alias. */
    private boolean mayBeSame(Parts one, Parts other) {
        String first = table.canonical(one.domain());
        String second = table.canonical(other.domain());
        return one.name().equals(other.name())
                && (one.domain().isEmpty()
                        || other.domain().isEmpty()
                        || first.equals(second)
                        || (isDnsName(first) != isDnsName(second)
                                && isDnsName(one.domain()) != isDnsName(other.domain())));
    }

    /** The ways to write a form with its domain. */
    Stream<String> spellings(String form, boolean isGroup) {
        Parts parts = beforeAt(form);
        boolean hasDomain = isGroup ? isListed(parts.domain()) : !parts.domain().isEmpty();
        String name = hasDomain ? parts.name() : form;
        String domain = hasDomain ? parts.domain() : table.own();
        return namesOf(domain)
                .flatMap(each -> Stream.of(name + '@' + each, each + '\\' + name, each + '+' + name))
                .map(NameForm::fold)
                .filter(spelling -> form.equals(isGroup ? group(spelling) : user(spelling)));
    }

    private Stream<String> namesOf(String domain) {
        List<String> aliases = table.domainAliases().stream()
                .filter(alias -> alias.domain().equals(domain))
                .map(DomainAlias::alias)
                .toList();
        return Stream.concat(Stream.of(domain), aliases.stream()).filter(name -> !name.isEmpty());
    }

    private String form(String name, String domain) {
        String trimmed = NameForm.spelling(name);
        return domain.equals(table.own()) ? trimmed : trimmed + '@' + domain;
    }

    private boolean isListed(String domain) {
        return !domain.isEmpty()
                && table.domainAliases().stream()
                        .anyMatch(alias ->
                                alias.alias().equals(domain) || alias.domain().equals(domain));
    }

    /** Takes whatever looks like a domain for one. */
    private static Parts split(String name) {
        Parts suffixed = beforeAt(name);
        return suffixed.domain().isEmpty() ? afterPrefix(name) : suffixed;
    }

    private static Parts beforeAt(String name) {
        int at = name.lastIndexOf('@');
        return at > 0 && at < name.length() - 1
                ? new Parts(name.substring(0, at), name.substring(at + 1))
                : new Parts(name, "");
    }

    /** Many sites configure winbind with a plus sign instead of the backslash. */
    private static Parts afterPrefix(String name) {
        int end = name.indexOf('\\') >= 0 ? name.indexOf('\\') : name.indexOf('+');
        return end > 0 && end < name.length() - 1
                ? new Parts(name.substring(end + 1), name.substring(0, end))
                : new Parts(name, "");
    }

    static boolean hasSeparator(String name) {
        return name.indexOf('@') >= 0 || name.indexOf('\\') >= 0;
    }

    private static boolean isDnsName(String domain) {
        return domain.indexOf('.') >= 0;
    }
}
