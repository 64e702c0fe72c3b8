package io.usher.node.gateway.portal;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import io.usher.core.model.resource.PngDataUrl;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.rdp.GatewayReason;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;

/**
 * Serves the icons of resources as files that a browser keeps. A sign-in is needed, since the icons tell what a site
 * publishes. Thread-safe.
 */
final class IconRoute implements Handler<RoutingContext> {

    static final String PATH = "/icons/:resource/:hash";

    private static final int MAX_ICONS = 2_000;
    private static final int MAX_VISITORS = 100_000;

    private final SignInCookies cookies;
    private final Catalog catalog;

    private final Cache<String, byte[]> byHash =
            CacheBuilder.newBuilder().maximumSize(MAX_ICONS).build();

    /** Tokens of those who have just got their tiles. Otherwise each of their icons would take a call to a broker. */
    private final Cache<String, Boolean> expected = CacheBuilder.newBuilder()
            .expireAfterWrite(Duration.ofSeconds(30))
            .maximumSize(MAX_VISITORS)
            .build();

    IconRoute(SignInCookies cookies, Catalog catalog) {
        this.cookies = cookies;
        this.catalog = catalog;
    }

    /** Returns the address of an icon, relative to the pages. */
    static String address(String resource, String hash) {
        return "icons/" + resource + "/" + hash;
    }

    /** Notes that a visitor is about to ask for icons. */
    void expect(Visitor visitor) {
        expected.put(visitor.token(), true);
    }

    @Override
    public void handle(RoutingContext context) {
        find(new Exchange(context), context.pathParam("resource"), context.pathParam("hash"))
                .onSuccess(png -> context.response()
                        .putHeader("cache-control", "private, max-age=31536000, immutable")
                        .putHeader("content-type", "image/png")
                        .end(Buffer.buffer(png)))
                .onFailure(context::fail);
    }

    private Future<byte[]> find(Exchange exchange, String resource, String hash) {
        byte[] known = byHash.getIfPresent(hash);
        if (known != null && expected.getIfPresent(cookies.token(exchange)) != null) {
            return Future.succeededFuture(known);
        }
        return cookies.requireInBackground(exchange)
                .compose(visitor -> catalog.icon(exchange, visitor, resource))
                .map(icon -> keep(icon, hash));
    }

    private byte[] keep(String icon, String hash) {
        if (!icon.startsWith(PngDataUrl.PREFIX)
                || !Hashing.sha256()
                        .hashString(icon, StandardCharsets.UTF_8)
                        .toString()
                        .equals(hash)) {
            throw new PortalException(
                    404, GatewayReason.NOT_FOUND, "the resource has another icon now; load the page again");
        }
        byte[] png = Base64.getDecoder().decode(icon.substring(PngDataUrl.PREFIX.length()));
        byHash.put(hash, png);
        return png;
    }
}
