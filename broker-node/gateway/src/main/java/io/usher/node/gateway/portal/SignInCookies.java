package io.usher.node.gateway.portal;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.usher.client.SiteClient;
import io.usher.node.gateway.CallFailures;
import io.usher.node.gateway.portal.AccountChecks.CheckCredential;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.rdp.ClientAddresses;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.FactorClient;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.RedeemSignInLinkRequest;
import io.usher.proto.v1.SecondFactorServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.VerifySecondFactorRequest;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the cookie of a browser and its sign-in at the site in step. The cookie holds the token, a dot, and the sealed
 * secrets. Thread-safe.
 */
final class SignInCookies {
    private static final Logger LOG = LoggerFactory.getLogger(SignInCookies.class);

    private static final String NAME = "usher";
    /** A page cannot delete the sign-in's cookie without a gateway, so it sets this one, which voids the other. */
    private static final String SIGNED_OUT = "usher-signed-out";

    private static final String FACTOR_REQUIRED = "second_factor_required";
    private static final int SALT_BYTES = 16;
    private final SiteClient brokers;
    private final AccountChecks accounts;
    private final SignOuts signOuts;

    SignInCookies(SiteClient brokers, AccountChecks accounts, SignOuts signOuts) {
        this.signOuts = signOuts;
        this.brokers = brokers;
        this.accounts = accounts;
    }

    /** Returns a route for people who are signed in. */
    Function<Exchange, Future<JsonObject>> required(BiFunction<Exchange, Visitor, Future<JsonObject>> route) {
        return exchange -> require(exchange).compose(visitor -> route.apply(exchange, visitor));
    }

    Future<Visitor> require(Exchange exchange) {
        return find(exchange).map(found -> found.orElseThrow(PortalException::signedOut));
    }

    /** For a request that a page also makes by itself, and that must not keep an idle sign-in alive. */
    Future<Visitor> requireInBackground(Exchange exchange) {
        return findInBackground(exchange).map(found -> found.orElseThrow(PortalException::signedOut));
    }

    Future<Optional<Visitor>> findInBackground(Exchange exchange) {
        return find(cookie(exchange), true);
    }

    Future<Optional<Visitor>> find(Exchange exchange) {
        return find(cookie(exchange), false);
    }

    private String cookie(Exchange exchange) {
        return hasSignedOut(exchange) ? "" : exchange.cookie(NAME).orElse("");
    }

    private Future<Optional<Visitor>> find(String cookie, boolean isBackground) {
        String[] parts = cookie.split("\\.", 2);
        if (parts.length < 2 || !SignInToken.isWellFormed(parts[0]) || signOuts.isPending(parts[0])) {
            return Future.succeededFuture(Optional.empty());
        }
        return accounts.findForBrowser(parts[0], isBackground, signIn -> visitor(parts[0], signIn, parts[1]));
    }

    private static Visitor visitor(String token, SignIn signIn, String sealed) {
        Optional<JsonObject> secrets =
                new Seal(token, signIn.getSalt().toByteArray()).open(Seal.Purpose.SECRETS, sealed);
        return new Visitor(token, signIn, secrets.map(SignInSecrets::of).orElse(SignInSecrets.NONE));
    }

    /**
     * Signs in a person whom the portal has authenticated.
     *
     * @param partial a request with the person, and the account at the provider if there is one
     */
    Future<Visitor> create(
            Exchange exchange,
            CreateSignInRequest.Builder partial,
            SignInSecrets secrets,
            CheckCredential forChecks,
            List<String> providerClaims) {
        SignIn.Builder person = partial.getSignIn().toBuilder();
        String token = SignInToken.create();
        byte[] salt = Seal.randomBytes(SALT_BYTES);
        // The provider limits its own attempts.
        String browser = person.getMethod() == SignIn.Method.METHOD_OPENID_CONNECT ? "" : BrowserCookie.renew(exchange);
        CreateSignInRequest request = partial.setSignIn(person.setSalt(ByteString.copyFrom(salt))
                        .setClientAddress(ClientAddresses.text(exchange.client())))
                .setToken(token)
                .setBrowserSecret(browser)
                .setCredential(forChecks.close(new Seal(token, salt)))
                .build();
        return exchange.after(brokers.callAsync(SignInServiceGrpc.getCreateSignInMethod(), request))
                .map(answer -> keep(exchange, new Visitor(token, answer.getSignIn(), secrets)))
                .recover(cause -> CallFailures.reason(cause).equals(FACTOR_REQUIRED)
                        ? exemptOrWait(exchange, new Visitor(token, request.getSignIn(), secrets), providerClaims)
                        : Future.failedFuture(cause));
    }

    /** The browser gets its cookie in any case. It counts once the brokers have accepted a second factor for it. */
    private Future<Visitor> exemptOrWait(Exchange exchange, Visitor waiting, List<String> providerClaims) {
        VerifySecondFactorRequest exemption = VerifySecondFactorRequest.newBuilder()
                .setClient(FactorClient.newBuilder()
                        .setToken(waiting.token())
                        .setAddress(exchange.client().getHostAddress()))
                .addAllProviderClaims(providerClaims)
                .build();
        GetSignInRequest request = GetSignInRequest.newBuilder()
                .setToken(waiting.token())
                .setPasswordExpired(!waiting.secrets().expiredUser().isEmpty())
                .build();
        return exchange.after(brokers.callAsync(SecondFactorServiceGrpc.getVerifySecondFactorMethod(), exemption))
                .compose(verdict -> {
                    if (!verdict.getAccepted()) {
                        setCookie(exchange, waiting);
                        throw new PortalException(
                                401, GatewayReason.SECOND_FACTOR_REQUIRED, "a second factor is needed");
                    }
                    return exchange.after(brokers.callAsync(SignInServiceGrpc.getGetSignInMethod(), request));
                })
                .map(answer -> keep(exchange, new Visitor(waiting.token(), answer.getSignIn(), waiting.secrets())));
    }

    /** Finds a person who has typed an expired password and then shown a second factor. Not signed in yet. */
    Future<Optional<Visitor>> findExpired(Exchange exchange) {
        String[] parts = cookie(exchange).split("\\.", 2);
        if (parts.length < 2 || !SignInToken.isWellFormed(parts[0])) {
            return Future.succeededFuture(Optional.empty());
        }
        GetSignInRequest request = GetSignInRequest.newBuilder()
                .setToken(parts[0])
                .setPasswordExpired(true)
                .build();
        return exchange.after(brokers.callAsync(SignInServiceGrpc.getGetSignInMethod(), request))
                .map(answer -> Optional.of(visitor(parts[0], answer.getSignIn(), parts[1]))
                        // Without the name that was typed, no password can be changed.
                        .filter(visitor -> !visitor.secrets().expiredUser().isEmpty()))
                .recover(cause -> Status.fromThrowable(cause).getCode() == Status.Code.NOT_FOUND
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(cause));
    }

    /** Returns the token in the cookie, whose sign-in may still wait for a second factor. */
    String token(Exchange exchange) {
        return Optional.of(cookie(exchange).split("\\.", 2)[0])
                .filter(SignInToken::isWellFormed)
                .orElseThrow(PortalException::signedOut);
    }

    /** Signs in with the token of 'usher console': a link to redeem, or below level 7 maybe a sign-in. */
    Future<Visitor> adopt(Exchange exchange, String token) {
        return find(token + ".", false)
                .compose(found -> found.isPresent() || !SignInToken.isWellFormed(token)
                        ? Future.succeededFuture(found)
                        : redeem(exchange, token))
                .map(found -> found.filter(visitor -> visitor.signIn().getMethod() == SignIn.Method.METHOD_CALLER)
                        .orElseThrow(() -> new PortalException(
                                401,
                                GatewayReason.LINK_ENDED,
                                "the sign-in link is no longer valid; run 'usher console'")))
                .map(visitor -> keep(exchange, visitor));
    }

    private Future<Optional<Visitor>> redeem(Exchange exchange, String link) {
        String token = SignInToken.create();
        RedeemSignInLinkRequest request = RedeemSignInLinkRequest.newBuilder()
                .setLinkToken(link)
                .setToken(token)
                .setClientAddress(ClientAddresses.text(exchange.client()))
                .build();
        return exchange.after(brokers.callAsync(SignInServiceGrpc.getRedeemSignInLinkMethod(), request))
                .map(answer -> Optional.of(new Visitor(token, answer.getSignIn(), SignInSecrets.NONE)))
                .recover(cause -> Status.fromThrowable(cause).getCode() == Status.Code.NOT_FOUND
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(cause));
    }

    private void setCookie(Exchange exchange, Visitor visitor) {
        if (hasSignedOut(exchange)) {
            finishSignOut(exchange);
            exchange.removeCookie(SIGNED_OUT);
        }
        String sealed =
                visitor.seal().close(Seal.Purpose.SECRETS, visitor.secrets().json());
        exchange.setCookie(NAME, visitor.token() + "." + sealed);
    }

    private Visitor keep(Exchange exchange, Visitor visitor) {
        setCookie(exchange, visitor);
        if (visitor.secrets().expiredUser().isEmpty()) {
            LOG.info(
                    "signed in client={} user='{}' by={}",
                    exchange.client().getHostAddress(),
                    visitor.user(),
                    visitor.signIn().getMethod());
        }
        return visitor;
    }

    /** Whether this browser has signed out, and nobody has signed in since. */
    boolean hasSignedOut(Exchange exchange) {
        return exchange.cookie(SIGNED_OUT).isPresent();
    }

    /** Completes a sign-out of which the page could tell no gateway. */
    void finishSignOut(Exchange exchange) {
        if (hasSignedOut(exchange) && exchange.cookie(NAME).isPresent()) {
            var _ = signOut(exchange);
        }
    }

    /** Signs the browser out, whatever the brokers answer. Returns who was signed in, if they say so in time. */
    Future<Optional<Visitor>> signOut(Exchange exchange) {
        String[] parts = exchange.cookie(NAME).orElse("").split("\\.", 2);
        Stream.of(NAME, WindowsPassword.COOKIE, HostPassword.COOKIE)
                .filter(name -> exchange.cookie(name).isPresent())
                .forEach(exchange::removeCookie);
        if (parts.length < 2 || !SignInToken.isWellFormed(parts[0])) {
            return Future.succeededFuture(Optional.empty());
        }
        return exchange.after(signOuts.end(parts[0]))
                .map(found -> found.map(signIn -> visitor(parts[0], signIn, parts[1])));
    }
}
