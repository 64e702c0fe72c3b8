package io.usher.node.gateway.portal;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.util.concurrent.RateLimiter;
import io.usher.node.gateway.portal.http.Exchange;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs the crashes of the RDP client that pages report. Thread-safe. */
final class ClientCrashRoute {
    private static final Logger LOG = LoggerFactory.getLogger(ClientCrashRoute.class);

    private static final int MAX_MESSAGE_LENGTH = 300;
    private static final CharMatcher UNPRINTABLE = CharMatcher.inRange(' ', '~').negate();

    private final PortalMetrics metrics;

    /** Any user can send reports, with any text. */
    private final RateLimiter lines = RateLimiter.create(1);

    ClientCrashRoute(PortalMetrics metrics) {
        this.metrics = metrics;
    }

    Future<JsonObject> report(Exchange exchange, Visitor visitor) {
        String message = Ascii.truncate(exchange.text("message"), MAX_MESSAGE_LENGTH, "...");
        metrics.clientCrashed();
        if (lines.tryAcquire()) {
            LOG.warn(
                    "RDP client crashed user={} client={}: {}",
                    visitor.user(),
                    exchange.client().getHostAddress(),
                    UNPRINTABLE.collapseFrom(message, ' '));
        }
        return Future.succeededFuture(JsonObject.of());
    }
}
