package io.usher.node.siteconfig.section;

import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The HTTP proxy through which brokers and portals reach services outside the site. */
public final class HttpProxySection implements ConfigSection {

    public static final ConfigKey<URI> URL = ConfigKey.of(
            "Proxy URL",
            Option.optional(
                    "http-proxy.url",
                    OptionTypes.uri("http://HOST:PORT, without a user name or password", HttpProxySection::isProxy),
                    "http://proxy.corp.example:3128",
                    "Proxy for HTTPS requests to the identity provider, the ACME CA and webhooks. It must allow",
                    "CONNECT without authentication."));

    public static final ConfigKey<List<String>> BYPASS = ConfigKey.of(
            "Bypass for",
            Option.optional(
                    "http-proxy.bypass",
                    new ListType<>(OptionTypes.text(
                            "HOST",
                            "a host name, a domain such as corp.example, or an IP address",
                            text -> OptionTypes.isHost(withoutWildcard(text)))),
                    "[corp.example]",
                    "Hosts that are reached directly. A domain includes its subdomains. Loopback is always direct."));

    @Override
    public String id() {
        return "http-proxy";
    }

    @Override
    public String title() {
        return "HTTP proxy";
    }

    @Override
    public String help() {
        return "Reaches the identity provider, the ACME CA and webhooks through a proxy. Traffic within the site"
                + " never uses it.";
    }

    @Override
    public Set<Reader> readers() {
        return Set.of(Reader.BROKERS, Reader.PORTALS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(URL, BYPASS);
    }

    @Override
    public void check(ConfigValues values, ConfigProblems problems) {
        problems.needs(BYPASS, URL);
    }

    /** Whether the values send the requests for a host past the proxy. */
    public static boolean bypasses(ConfigValues values, String host) {
        String name = "." + host.toLowerCase(Locale.ROOT);
        return values.find(BYPASS).orElse(List.of()).stream()
                .anyMatch(entry -> name.endsWith("." + withoutWildcard(entry).toLowerCase(Locale.ROOT)));
    }

    /** Other programs write a domain as {@code .corp.example} or {@code *.corp.example}. */
    private static String withoutWildcard(String entry) {
        return entry.replaceFirst("^\\*?\\.", "");
    }

    private static boolean isProxy(URI url) {
        return url.toString().matches("http://[^/?#@]+/?")
                && url.getHost() != null
                && url.getPort() > 0
                && url.getPort() <= 65_535;
    }
}
