package io.usher.core.model.security;

import io.usher.core.model.broker.SiteConfig;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The domain to which the names of users and groups belong that have none. The site keeps the first one that it learns,
 * since another one would get the desktops, roles and second factors of those names.
 *
 * @param name such as corp.example, in lower case
 * @param shortName its NetBIOS name in lower case; empty if no source has told it, and the first label counts
 */
public record SiteDomain(String name, String shortName) {
    private static final Pattern NAME = Pattern.compile("[^\\x00-\\x20\\x7f@\\\\+]{1,255}");
    private static final Pattern COMMA = Pattern.compile(" *, *");

    public SiteDomain {
        if (!isName(name) || !(shortName.isEmpty() || isName(shortName))) {
            throw new IllegalArgumentException(
                    "a domain must have 1 to 255 characters in lower case, without spaces, '@', '\\' and '+'");
        }
    }

    /** The domain of these names in any spelling; empty if the first cannot name one. */
    public static Optional<SiteDomain> of(String name, String shortName) {
        String alias = NameForm.spelling(shortName);
        return Optional.of(NameForm.spelling(name))
                .filter(SiteDomain::isName)
                .map(valid -> new SiteDomain(valid, isName(alias) ? alias : ""));
    }

    /** The domain in a user's name. */
    public static Optional<SiteDomain> ofUser(String user) {
        return of(UserDomains.domainOf(NameForm.spelling(user)), "");
    }

    /** The domain of the directory, or else the only one of the provider, or else that of Windows. */
    public static Optional<SiteDomain> of(SiteConfig config) {
        List<String> ofProvider = config.values("sign-in.oidc.domains");
        return Stream.of(
                        config.values("sign-in.directory.base").stream().map(SiteDomain::ofEntry),
                        ofProvider.stream().filter(only -> ofProvider.size() == 1),
                        config.values("windows.domain").stream())
                .flatMap(names -> names)
                .flatMap(name -> of(name, "").stream())
                .findFirst()
                .map(domain -> domain.withShortNameIn(config));
    }

    /** corp.example for {@code ou=people,dc=corp,dc=example} (RFC 2247). */
    public static String ofEntry(String distinguishedName) {
        return COMMA.splitAsStream(NameForm.spelling(distinguishedName))
                .filter(part -> part.startsWith("dc="))
                .map(part -> part.substring("dc=".length()))
                .collect(Collectors.joining("."));
    }

    /** The same domain with the NetBIOS name that the configuration gives it, unless it has one. */
    public SiteDomain withShortNameIn(SiteConfig config) {
        Stream<String> ofWindows = config.values("windows.netbios-name").stream()
                .filter(any -> config.values("windows.domain").stream()
                        .allMatch(domain -> NameForm.spelling(domain).equals(name)));
        Stream<String> ofDirectory = config.values("sign-in.directory.bind-as").stream()
                .filter(template -> template.indexOf('\\') > 0)
                .filter(any -> config.values("sign-in.directory.base").stream()
                        .allMatch(base -> ofEntry(base).equals(name)))
                .map(template -> template.substring(0, template.indexOf('\\')));
        return Stream.concat(ofWindows, ofDirectory)
                .flatMap(alias -> of(name, alias).stream())
                .reduce(this, SiteDomain::completedBy);
    }

    /** This domain, with the short name or the DNS name that it lacks if a report about it has that. */
    public SiteDomain completedBy(SiteDomain reported) {
        if (name.indexOf('.') < 0 && reported.name.startsWith(name + ".")) {
            return new SiteDomain(reported.name, name);
        }
        return shortName.isEmpty() && reported.name.equals(name) ? reported : this;
    }

    /** The same as a table of aliases. */
    public UserDomains aliases() {
        String alias = shortName.isEmpty() && name.indexOf('.') > 0 ? name.substring(0, name.indexOf('.')) : shortName;
        return new UserDomains(
                true,
                Stream.of(alias, "")
                        .filter(other -> !other.equals(name) && (other.isEmpty() || isName(other)))
                        .distinct()
                        .map(other -> new DomainAlias(other, name))
                        .toList());
    }

    private static boolean isName(String text) {
        return NAME.matcher(text).matches()
                && text.length() <= DomainAlias.MAX_LENGTH
                && text.chars().noneMatch(c -> c >= 0x80 && c < 0xA0)
                && text.codePoints().noneMatch(c -> Character.getType(c) == Character.SURROGATE)
                && NameForm.isVisible(text)
                && NameForm.spelling(text).equals(text);
    }
}
