package io.usher.node.gateway.portal;

import io.usher.node.gateway.portal.http.BrowserRules;
import io.usher.node.gateway.portal.tunnel.Tunnels;
import io.vertx.ext.web.Router;

/** The requests of RDP clients for a tunnel. They have no Origin, and no browser can send their methods cross-site. */
record TunnelRoute(Tunnels tunnels, BrowserRules rules) {

    /** Has to come before the rules for browsers. */
    void addTo(Router router) {
        router.route(Tunnels.PATH)
                .method(Tunnels.OUT)
                .method(Tunnels.IN)
                .handler(context -> tunnels.accept(context.request(), rules.requireClientAddress(context)));
    }
}
