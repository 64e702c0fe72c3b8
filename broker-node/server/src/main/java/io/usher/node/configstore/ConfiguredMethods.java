package io.usher.node.configstore;

import io.usher.core.model.broker.SiteConfig;
import io.usher.core.model.security.SignInMethod;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.section.DirectorySection;
import io.usher.node.siteconfig.section.HostAccountsSection;
import io.usher.node.siteconfig.section.OidcSection;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The sign-in methods of a site's configuration. Portals with methods in their own file ignore these. */
public record ConfiguredMethods(SiteConfig config) {

    /** Returns the methods that are turned on. */
    public Set<SignInMethod> enabled() {
        Set<SignInMethod> methods = EnumSet.noneOf(SignInMethod.class);
        if (!values(DirectorySection.SERVERS).isEmpty()) {
            methods.add(SignInMethod.DIRECTORY);
        }
        if (!values(OidcSection.ISSUER).isEmpty()) {
            methods.add(SignInMethod.OPENID_CONNECT);
        }
        List<String> hostAccounts = values(HostAccountsSection.ENABLED);
        if (hostAccounts.isEmpty() ? methods.isEmpty() : Boolean.parseBoolean(hostAccounts.get(0))) {
            methods.add(SignInMethod.HOST_ACCOUNT);
        }
        return methods;
    }

    /** Whether another configuration turns host accounts on without naming them, only because it has nothing else. */
    public boolean fallsBackIn(SiteConfig next) {
        return !enabled().contains(SignInMethod.HOST_ACCOUNT)
                && next.find(HostAccountsSection.ENABLED.name()).isEmpty()
                && new ConfiguredMethods(next).enabled().contains(SignInMethod.HOST_ACCOUNT);
    }

    /** Returns the methods that another configuration removes or replaces, in order. */
    public List<SignInMethod> endedBy(SiteConfig next) {
        ConfiguredMethods after = new ConfiguredMethods(next);
        return enabled().stream()
                .filter(method -> !after.has(method, provider(), values(DirectorySection.SERVERS)))
                .toList();
    }

    /**
     * Whether it has a method as a portal has used it. A directory is the same as long as one of its servers stays.
     *
     * @param provider the issuer, a space and the client ID
     */
    public boolean has(SignInMethod method, String provider, List<String> directoryServers) {
        return enabled().contains(method)
                && switch (method) {
                    case DIRECTORY ->
                        !Collections.disjoint(machines(directoryServers), machines(values(DirectorySection.SERVERS)));
                    case OPENID_CONNECT -> provider.equals(provider());
                    case HOST_ACCOUNT, CALLER -> true;
                };
    }

    private String provider() {
        return String.join("", values(OidcSection.ISSUER)) + " " + String.join("", values(OidcSection.CLIENT_ID));
    }

    /** A server stays the same when StartTLS is replaced by LDAPS. */
    private static Set<String> machines(List<String> servers) {
        return servers.stream()
                .map(url -> url.toLowerCase(Locale.ROOT).replaceAll("^ldaps?://|(:389|:636)?/?$", ""))
                .collect(Collectors.toSet());
    }

    private List<String> values(ConfigKey<?> key) {
        return config.values(key.name());
    }

    private static String name(SignInMethod method) {
        return switch (method) {
            case HOST_ACCOUNT -> "a host account";
            case DIRECTORY -> "the directory";
            case OPENID_CONNECT -> "the current identity provider";
            case CALLER -> "a console link";
        };
    }

    public static String names(Collection<SignInMethod> methods) {
        return methods.stream().sorted().map(ConfiguredMethods::name).collect(Collectors.joining(" or "));
    }
}
