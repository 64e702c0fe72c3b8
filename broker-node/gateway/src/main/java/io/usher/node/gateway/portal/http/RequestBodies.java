package io.usher.node.gateway.portal.http;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.function.Function;

/** Reads the body of a request. Only a signed-in user may send a large one. Thread-safe. */
public final class RequestBodies implements Handler<RoutingContext> {
    /** The largest request before a sign-in enrolls a passkey, with a few KiB. */
    private static final int ANONYMOUS_BYTES = 16 << 10;
    /** The same as at a broker's port for JSON. */
    private static final int SIGNED_IN_BYTES = 128 << 10;

    private final BodyHandler small = BodyHandler.create(false).setBodyLimit(ANONYMOUS_BYTES);
    private final BodyHandler large = BodyHandler.create(false).setBodyLimit(SIGNED_IN_BYTES);
    private final Function<Exchange, Future<Boolean>> isSignedIn;

    public RequestBodies(Function<Exchange, Future<Boolean>> isSignedIn) {
        this.isSignedIn = isSignedIn;
    }

    @Override
    public void handle(RoutingContext context) {
        HttpServerRequest request = context.request();
        String length = request.getHeader("content-length");
        // The HTTP decoder has validated the number.
        if (length != null && Long.parseLong(length) <= ANONYMOUS_BYTES) {
            small.handle(context);
            return;
        }
        request.pause();
        isSignedIn
                .apply(new Exchange(context))
                .onSuccess(mayBeLarge -> (mayBeLarge ? large : small).handle(context))
                .onFailure(context::fail)
                .onComplete(decided -> request.resume());
    }
}
