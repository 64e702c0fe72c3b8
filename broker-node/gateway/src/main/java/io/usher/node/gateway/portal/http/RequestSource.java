package io.usher.node.gateway.portal.http;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.web.OriginCheck;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.util.Optional;

/**
 * Where a request comes from, looking through the reverse proxies that the configuration names.
 *
 * @param client the browser's address
 * @param origin the portal's address as the browser has it, without a path
 */
public record RequestSource(InetAddress client, String origin, Route route) {
    static final String FORWARDED_FOR = "x-forwarded-for";

    private static final String KEY = RequestSource.class.getName();

    /** How a request has arrived. */
    enum Route {
        DIRECT,
        /** Through a named proxy that reports the browser's address. */
        FORWARDED,
        /** Through a named proxy that does not, so {@link #client} is the proxy. */
        ANONYMOUS
    }

    /** Determines the source, and keeps it with the request. */
    public static RequestSource resolve(RoutingContext context, PortalConfig.Proxies proxies) {
        RequestSource source = read(context.request(), proxies);
        context.put(KEY, source);
        return source;
    }

    /** A request that Vert.x refuses as malformed has passed no handler, and counts as direct. */
    public static RequestSource of(RoutingContext context) {
        RequestSource kept = context.get(KEY);
        return kept != null ? kept : read(context.request(), PortalConfig.Proxies.NONE);
    }

    public boolean isSecure() {
        return origin.startsWith("https:");
    }

    private static RequestSource read(HttpServerRequest request, PortalConfig.Proxies proxies) {
        InetAddress peer = InetAddresses.forString(request.remoteAddress().hostAddress());
        boolean isProxy = proxies.contains(peer);
        boolean isSecure =
                request.isSSL() || (isProxy && "https".equalsIgnoreCase(request.getHeader("x-forwarded-proto")));
        String origin = OriginCheck.normalized(proxies.publicUrl()
                .filter(url -> isProxy || proxies.networks().isEmpty())
                .map(url -> url.getScheme() + "://" + url.getRawAuthority())
                .orElse((isSecure ? "https://" : "http://") + request.getHeader("host")));
        if (!isProxy) {
            return new RequestSource(peer, origin, Route.DIRECT);
        }
        return forwardedFor(request, proxies)
                .map(client -> new RequestSource(client, origin, Route.FORWARDED))
                .orElse(new RequestSource(peer, origin, Route.ANONYMOUS));
    }

    /** Each proxy appends its peer. What stands left of the first address that is no proxy, the client has written. */
    private static Optional<InetAddress> forwardedFor(HttpServerRequest request, PortalConfig.Proxies proxies) {
        String hops = String.join(",", request.headers().getAll(FORWARDED_FOR));
        Optional<InetAddress> client = Optional.empty();
        for (String hop : Lists.reverse(Splitter.on(',').trimResults().splitToList(hops))) {
            client = address(hop);
            if (client.filter(proxies::contains).isEmpty()) {
                break;
            }
        }
        return client;
    }

    /** Some proxies add the port. A zone names an interface of the proxy's machine. */
    private static Optional<InetAddress> address(String hop) {
        try {
            return Optional.of(InetAddresses.forString(
                    HostAndPort.fromString(hop).getHost().replaceFirst("%.*", "")));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
