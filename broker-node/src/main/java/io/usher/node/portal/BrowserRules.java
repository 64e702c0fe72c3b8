package io.usher.node.portal;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;

/**
 * What every request goes through first: headers that confine the pages, and the refusal of requests that a page of
 * another origin has made the browser send.
 *
 * <p>Everything that acts is a POST of JSON or a WebSocket. Browsers name the origin of both, which has to be the
 * portal's own; and they send JSON for another origin only to a server that agrees beforehand, which this one never
 * does.
 */
final class BrowserRules implements Handler<RoutingContext> {
    private static final String CONFINED = "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    private static final String POLICY = "default-src 'self'; img-src 'self' data:" + CONFINED;

    /** The RDP client is WebAssembly in a data: URL, and its element brings styles of its own. */
    private static final String DESKTOP_POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval';"
            + " connect-src 'self' data:; style-src 'self' 'unsafe-inline'; img-src 'self' data:" + CONFINED;

    private static final String DESKTOP_PAGE = "/desktop.html";

    @Override
    public void handle(RoutingContext context) {
        HttpServerRequest request = context.request();
        boolean isDesktop = context.normalizedPath().equals(DESKTOP_PAGE);
        context.response()
                .putHeader("content-security-policy", isDesktop ? DESKTOP_POLICY : POLICY)
                .putHeader("x-content-type-options", "nosniff")
                .putHeader("referrer-policy", "same-origin")
                .putHeader("cross-origin-opener-policy", "same-origin")
                .putHeader("cross-origin-resource-policy", "same-origin")
                .putHeader("cache-control", "no-store");
        boolean isPost = request.method().equals(HttpMethod.POST);
        if (isPost || request.headers().contains("upgrade")) {
            requireOwnOrigin(new Exchange(context));
        }
        if (isPost && !isJson(request)) {
            throw new PortalException(415, "invalid_argument", "expected the header Content-Type: application/json");
        }
        // The desktop's page connects as it loads, which takes the desktop away from the user's other devices.
        if (isDesktop && List.of("cross-site", "same-site").contains("" + request.getHeader("sec-fetch-site"))) {
            context.redirect("/");
        } else {
            context.next();
        }
    }

    private static void requireOwnOrigin(Exchange exchange) {
        List<String> origins = exchange.context().request().headers().getAll("origin");
        if (origins.size() != 1 || !origins.get(0).equalsIgnoreCase(exchange.origin())) {
            throw new PortalException(
                    403, "permission_denied", "expected the portal's own address in the header Origin");
        }
    }

    private static boolean isJson(HttpServerRequest request) {
        String type = request.getHeader("content-type");
        return type != null && type.toLowerCase(Locale.ROOT).matches("application/json\\s*(;.*)?");
    }
}
