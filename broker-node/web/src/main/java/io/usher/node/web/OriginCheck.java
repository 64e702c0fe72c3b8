package io.usher.node.web;

import io.netty.util.NetUtil;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Detects requests that a page of another origin makes through a browser. A browser on a machine with access may count
 * as the administrator, or present its user's certificate or cookie by itself.
 *
 * <ul>
 *   <li>A page of another origin can send requests, but none with the content type of JSON, which calls need, unless
 *       this server agrees beforehand (CORS), which it never does. The browser also names the origin, which has to be
 *       ours.
 *   <li>A page can be of our origin for the browser although it is not ours: its host name is made to resolve to this
 *       machine afterwards (DNS rebinding). That takes a host name, and the browser sends it. So without TLS the host
 *       has to be an address or localhost. With TLS our certificate does not match the name, and the browser closes the
 *       connection.
 * </ul>
 *
 * <p>Without TLS every caller counts as a user of this machine, so that calls that a proxy passes on are refused.
 */
public final class OriginCheck {

    private static final List<String> PROXY_HEADERS = List.of("forwarded", "x-forwarded-for", "x-real-ip", "via");

    private OriginCheck() {}

    /** Returns an origin as browsers write it: in lower case, and without the default port that proxies may add. */
    public static String normalized(String origin) {
        String lower = origin.toLowerCase(Locale.ROOT);
        return lower.replaceFirst(lower.startsWith("https:") ? ":443$" : ":80$", "");
    }

    private static String ownOrigin(HttpServerRequest request) {
        return normalized((request.isSSL() ? "https://" : "http://") + request.getHeader("host"));
    }

    /**
     * Returns why a request must be refused, if so: the rule where programs call too, which name no origin, and where
     * the connection alone may authenticate the caller.
     */
    public static Optional<String> refusal(HttpServerRequest request) {
        List<String> hosts = request.headers().getAll("host");
        if (hosts.size() != 1 || !(request.isSSL() || isAddress(hosts.get(0)))) {
            return Optional.of("expected one Host header with an IP address or localhost, found " + hosts);
        }
        Optional<String> proxy =
                PROXY_HEADERS.stream().filter(request.headers()::contains).findFirst();
        if (!request.isSSL() && proxy.isPresent()) {
            return Optional.of("expected a call from this machine, found one with the header " + proxy.get()
                    + "; access through a proxy requires TLS");
        }
        return foreignOrigin(request).map(origin -> "expected the origin " + ownOrigin(request) + ", found " + origin);
    }

    private static Optional<String> foreignOrigin(HttpServerRequest request) {
        return request.headers().getAll("origin").stream()
                .filter(origin -> !normalized(origin).equals(ownOrigin(request)))
                .findFirst();
    }

    private static boolean isAddress(String host) {
        String name = host.replaceFirst(":\\d*$", "").toLowerCase(Locale.ROOT);
        boolean isBracketed = name.startsWith("[") && name.endsWith("]");
        return name.equals("localhost")
                || NetUtil.isValidIpV4Address(name)
                || (isBracketed && NetUtil.isValidIpV6Address(name.substring(1, name.length() - 1)));
    }
}
