package io.usher.node.portal;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.usher.node.gateway.BrokerCalls;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.DeleteSignInRequest;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the cookie of a browser and its sign-in at the site in step. The cookie holds the token, a dot, and the sealed
 * secrets. Thread-safe.
 */
final class SignInCookies {
    private static final Logger LOG = LoggerFactory.getLogger(SignInCookies.class);

    private static final String NAME = "usher";
    private static final int SALT_BYTES = 16;

    private final BrokerCalls brokers;

    SignInCookies(BrokerCalls brokers) {
        this.brokers = brokers;
    }

    /** Returns a route for people who are signed in. */
    Function<Exchange, Future<JsonObject>> required(BiFunction<Exchange, Visitor, Future<JsonObject>> route) {
        return exchange -> require(exchange).compose(visitor -> route.apply(exchange, visitor));
    }

    Future<Visitor> require(Exchange exchange) {
        return find(exchange).map(found -> found.orElseThrow(PortalException::signedOut));
    }

    Future<Optional<Visitor>> find(Exchange exchange) {
        return find(exchange, exchange.cookie(NAME).orElse(""));
    }

    private Future<Optional<Visitor>> find(Exchange exchange, String cookie) {
        String[] parts = cookie.split("\\.", 2);
        if (parts.length < 2 || !SignInToken.isWellFormed(parts[0])) {
            return Future.succeededFuture(Optional.empty());
        }
        String token = parts[0];
        GetSignInRequest request = GetSignInRequest.newBuilder().setToken(token).build();
        return exchange.after(brokers.call(SignInServiceGrpc.getGetSignInMethod(), request))
                .map(answer -> Optional.of(visitor(token, answer.getSignIn(), parts[1])))
                .recover(cause -> Status.fromThrowable(cause).getCode() == Status.Code.NOT_FOUND
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(cause));
    }

    private static Visitor visitor(String token, SignIn signIn, String sealed) {
        Optional<JsonObject> secrets =
                new Seal(token, signIn.getSalt().toByteArray()).open(Seal.Purpose.SECRETS, sealed);
        return new Visitor(token, signIn, secrets.map(SignInSecrets::of).orElse(SignInSecrets.NONE));
    }

    /** Signs in a person whom the portal has authenticated. */
    Future<Visitor> create(Exchange exchange, SignIn.Builder person, SignInSecrets secrets) {
        String token = SignInToken.create();
        CreateSignInRequest request = CreateSignInRequest.newBuilder()
                .setSignIn(person.setSalt(ByteString.copyFrom(Seal.randomBytes(SALT_BYTES))))
                .setToken(token)
                .build();
        return exchange.after(brokers.call(SignInServiceGrpc.getCreateSignInMethod(), request))
                .map(answer -> keep(exchange, new Visitor(token, answer.getSignIn(), secrets)));
    }

    /** Takes over a sign-in that 'usher console' has made. */
    Future<Visitor> adopt(Exchange exchange, String token) {
        return find(exchange, token + ".")
                .map(found -> found.filter(visitor -> visitor.signIn().getMethod() == SignIn.Method.METHOD_CALLER)
                        .orElseThrow(() -> new PortalException(
                                401, "link_ended", "expected the link of a sign-in that lasts; run 'usher console'")))
                .map(visitor -> keep(exchange, visitor));
    }

    private static Visitor keep(Exchange exchange, Visitor visitor) {
        String sealed =
                visitor.seal().close(Seal.Purpose.SECRETS, visitor.secrets().json());
        exchange.setCookie(NAME, visitor.token() + "." + sealed);
        LOG.info(
                "signed in client={} user='{}' by={}",
                exchange.client().getHostAddress(),
                visitor.user(),
                visitor.signIn().getMethod());
        return visitor;
    }

    /** Ends a sign-in at the site, and only then in the browser: a failure must not look like a sign-out. */
    Future<Void> delete(Exchange exchange, Visitor visitor) {
        DeleteSignInRequest request =
                DeleteSignInRequest.newBuilder().setToken(visitor.token()).build();
        return exchange.after(brokers.call(SignInServiceGrpc.getDeleteSignInMethod(), request))
                .onSuccess(deleted -> exchange.removeCookie(NAME))
                .mapEmpty();
    }
}
