package io.usher.node.gateway.portal;

import com.google.common.base.Suppliers;
import io.usher.client.SiteClient;
import io.usher.node.gateway.CallFailures;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.rdp.GatewayReason;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.GetBrandingRequest;
import io.usher.proto.v1.SiteServiceGrpc;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The site's name, logo, colour, sign-in notice and help desk, for anyone who asks. Thread-safe. */
final class BrandingRoute {
    private static final Logger LOG = LoggerFactory.getLogger(BrandingRoute.class);

    /** The route is unauthenticated, so the brokers are asked at most once in this time. */
    private static final Duration FRESH = Duration.ofSeconds(2);

    private final SiteClient brokers;
    private final Supplier<CompletionStage<Optional<Branding>>> read;
    private volatile Optional<Branding> lastKnown = Optional.empty();

    BrandingRoute(SiteClient brokers) {
        this.brokers = brokers;
        this.read = Suppliers.memoizeWithExpiration(this::ask, FRESH);
    }

    /** Fails only if no broker has ever answered, so that the page keeps what it has. */
    Future<JsonObject> get(Exchange exchange) {
        return exchange.after(read.get())
                .map(known -> known.map(BrandingRoute::describe)
                        .orElseThrow(() -> new PortalException(
                                503, GatewayReason.UNAVAILABLE, "no broker responded in time; try again")));
    }

    private CompletionStage<Optional<Branding>> ask() {
        return brokers.callAsync(SiteServiceGrpc.getGetBrandingMethod(), GetBrandingRequest.getDefaultInstance(), FRESH)
                .handle((answer, cause) -> {
                    if (cause == null) {
                        lastKnown = Optional.of(answer.getBranding());
                        return lastKnown;
                    }
                    LOG.debug("could not read the branding: {}", CallFailures.message(cause));
                    return lastKnown;
                });
    }

    private static JsonObject describe(Branding branding) {
        return new JsonObject()
                .put("name", branding.getTitle())
                .put("logo", branding.getLogo())
                .put("colour", branding.getColor())
                .put("notice", branding.getSignInNotice())
                .put("helpDesk", branding.getHelpDesk());
    }
}
