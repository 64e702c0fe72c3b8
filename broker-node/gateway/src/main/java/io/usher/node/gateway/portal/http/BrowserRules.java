package io.usher.node.gateway.portal.http;

import com.google.common.util.concurrent.RateLimiter;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.web.OriginCheck;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first handler of every request: sets the security headers and rejects cross-origin requests.
 *
 * <p>Every state-changing request is a JSON POST or a WebSocket. Browsers send an Origin header with both, which must
 * be the portal's own. Cross-origin JSON also needs a CORS preflight, which this server never grants.
 */
public final class BrowserRules implements Handler<RoutingContext> {
    private static final Logger LOG = LoggerFactory.getLogger(BrowserRules.class);

    private static final String CONFINED = "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    private static final String POLICY = "default-src 'self'; img-src 'self' data:" + CONFINED;

    /** The RDP client is WebAssembly, and its element brings styles of its own. */
    private static final String DESKTOP_POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval';"
            + " style-src 'self' 'unsafe-inline'; img-src 'self' data:" + CONFINED;

    private static final Set<String> DESKTOP_PAGES = Set.of("/desktop.html", "/shadow.html");

    /** One year. Subdomains may belong to others. */
    private static final String HTTPS_ONLY = "max-age=31536000";

    private static final int LONGEST_LOGGED = 200;

    private final Predicate<String> hasTrustedCertificate;
    private final PortalConfig.Proxies proxies;

    /** Anyone can cause these lines. */
    private final RateLimiter refusalLines = RateLimiter.create(1);

    private final RateLimiter proxyWarnings = RateLimiter.create(1.0 / 3_600);

    /**
     * Creates the handler.
     *
     * @param hasTrustedCertificate tests a host name. Only then does it get HSTS: with the gateway's own CA, a browser
     *     that has seen the header would let nobody past the warning after that CA is replaced
     */
    public BrowserRules(Predicate<String> hasTrustedCertificate, PortalConfig.Proxies proxies) {
        this.proxies = proxies;
        this.hasTrustedCertificate = hasTrustedCertificate;
    }

    @Override
    public void handle(RoutingContext context) {
        HttpServerRequest request = context.request();
        RequestSource source = RequestSource.resolve(context, proxies);
        boolean isDesktop = DESKTOP_PAGES.contains(context.normalizedPath());
        context.response()
                .putHeader("content-security-policy", isDesktop ? DESKTOP_POLICY : POLICY)
                .putHeader("x-content-type-options", "nosniff")
                .putHeader("referrer-policy", "same-origin")
                .putHeader("cross-origin-opener-policy", "same-origin")
                .putHeader("cross-origin-resource-policy", "same-origin")
                .putHeader("cache-control", "no-store");
        HostAndPort asked = request.authority();
        if (request.isSSL() && asked != null && hasTrustedCertificate.test(asked.host())) {
            context.response().putHeader("strict-transport-security", HTTPS_ONLY);
        }
        boolean isPost = request.method().equals(HttpMethod.POST);
        if (isPost || request.headers().contains("upgrade")) {
            requireOwnPage(request, source);
        }
        if (isPost
                || request.headers().contains("upgrade")
                || context.normalizedPath().startsWith("/oidc/")) {
            requireClientAddress(request, source);
        }
        if (isPost && !isJson(request)) {
            throw new PortalException(
                    415, GatewayReason.INVALID_ARGUMENT, "expected the header Content-Type: application/json");
        }
        // The desktop's page connects as it loads, which takes the desktop away from the user's other devices.
        if (isDesktop && List.of("cross-site", "same-site").contains("" + request.getHeader("sec-fetch-site"))) {
            context.redirect("/");
        } else {
            context.next();
        }
    }

    private void requireOwnPage(HttpServerRequest request, RequestSource source) {
        List<String> origins = request.headers().getAll("origin");
        if (origins.size() != 1 || !OriginCheck.normalized(origins.get(0)).equals(source.origin())) {
            log(
                    source,
                    "expected the origin " + printable(source.origin()) + ", found " + printable(origins.toString())
                            + "; if users open the portal there through a proxy, set portal.public-url");
            throw new PortalException(
                    403, GatewayReason.PERMISSION_DENIED, "expected the portal's own address in the header Origin");
        }
    }

    /** Returns the client's address of a request to which the other rules do not apply. */
    public InetAddress requireClientAddress(RoutingContext context) {
        RequestSource source = RequestSource.resolve(context, proxies);
        requireClientAddress(context.request(), source);
        return source.client();
    }

    /** With the proxy's address, every browser would pass the rules for the inner network. */
    private void requireClientAddress(HttpServerRequest request, RequestSource source) {
        if (source.route() == RequestSource.Route.ANONYMOUS) {
            log(source, "this address is in portal.proxies; have it send the browser's address in X-Forwarded-For");
            throw new PortalException(
                    403, GatewayReason.PERMISSION_DENIED, "expected an address in the header X-Forwarded-For");
        }
        if (source.route() == RequestSource.Route.DIRECT
                && request.headers().contains(RequestSource.FORWARDED_FOR)
                && proxyWarnings.tryAcquire()) {
            LOG.warn(
                    "ignoring X-Forwarded-For from {}, so all browsers behind it share its address; if it is your"
                            + " reverse proxy, add it to portal.proxies",
                    source.client().getHostAddress());
        }
    }

    private void log(RequestSource source, String text) {
        if (refusalLines.tryAcquire()) {
            LOG.info(
                    "refused client={} reason=permission_denied: {}",
                    source.client().getHostAddress(),
                    text);
        }
    }

    private static String printable(String header) {
        return header.substring(0, Math.min(header.length(), LONGEST_LOGGED)).replaceAll("[^!-~]", "?");
    }

    private static boolean isJson(HttpServerRequest request) {
        String type = request.getHeader("content-type");
        return type != null && type.toLowerCase(Locale.ROOT).matches("application/json\\s*(;.*)?");
    }
}
