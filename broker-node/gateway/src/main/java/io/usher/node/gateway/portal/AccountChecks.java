package io.usher.node.gateway.portal;

import io.grpc.Status;
import io.usher.client.SiteClient;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SignInStatus;
import io.usher.node.gateway.directory.DirectoryException;
import io.usher.node.gateway.site.SignInMethods;
import io.usher.node.oidc.OidcClient;
import io.usher.node.oidc.TokenException;
import io.usher.proto.v1.ConfirmSignInRequest;
import io.usher.proto.v1.DeleteSignInRequest;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the directory or the provider again about a person who is signed in, when the site says that it is due. What
 * that takes is sealed with the sign-in's token, so it can happen only for a request of the browser or an open tunnel.
 * Thread-safe.
 */
final class AccountChecks {
    private static final Logger LOG = LoggerFactory.getLogger(AccountChecks.class);

    /** A server that hangs must leave worker threads for other requests. */
    private static final int AT_ONCE = 8;
    /** How long a request waits for the result. The check goes on without it. */
    private static final int WAIT_SECONDS = 5;

    private static final String SECRET = "secret";
    private static final String PROVIDER = "provider";

    private final Vertx vertx;
    private final SiteClient brokers;
    private final Supplier<SignInMethods> methods;
    private final AtomicInteger running = new AtomicInteger();

    /** An account that is still good, and the secret for its next check. */
    private record Standing(List<String> groups, String secret, String provider) {}

    AccountChecks(Vertx vertx, SiteClient brokers, Supplier<SignInMethods> methods) {
        this.vertx = vertx;
        this.brokers = brokers;
        this.methods = methods;
    }

    /**
     * Returns the credential that the site keeps for the next check; empty if there can be none.
     *
     * @param secret the refresh token, or the name as it was typed; empty for none
     * @param provider the issuer of the refresh token; empty for none
     */
    static String credential(Seal seal, String secret, String provider) {
        JsonObject kept = JsonObject.of(SECRET, secret, PROVIDER, provider);
        String sealed = secret.isEmpty() ? "" : seal.close(Seal.Purpose.CREDENTIAL, kept);
        if (sealed.length() > SignInStatus.MAX_CREDENTIAL) {
            LOG.warn(
                    "a refresh token of {} characters is too long to keep; the account is not checked again",
                    secret.length());
            return "";
        }
        return sealed;
    }

    /**
     * Reads a sign-in, and checks its account if that is due. Empty if it has ended.
     *
     * @param withSecrets adds what the cookie holds
     */
    Future<Optional<Visitor>> findForBrowser(
            String token, boolean isBackground, Function<SignIn, Visitor> withSecrets) {
        return find(token, isBackground, methods(true), withSecrets);
    }

    /** The same for an .rdp file, which holds no password. */
    Future<Optional<Visitor>> findForTunnel(String token, boolean isBackground) {
        return find(token, isBackground, methods(false), signIn -> new Visitor(token, signIn, SignInSecrets.NONE));
    }

    private Future<Optional<Visitor>> find(
            String token, boolean isBackground, List<SignIn.Method> checked, Function<SignIn, Visitor> visitorOf) {
        GetSignInRequest request = GetSignInRequest.newBuilder()
                .setToken(token)
                .setBackground(isBackground)
                .addAllCheckedMethods(checked)
                .build();
        return after(brokers.callAsync(SignInServiceGrpc.getGetSignInMethod(), request))
                .compose(answer -> {
                    Visitor visitor = visitorOf.apply(answer.getSignIn());
                    return answer.getCredential().isEmpty()
                            ? Future.succeededFuture(Optional.of(visitor))
                            : check(visitor, answer.getCredential());
                })
                .recover(AccountChecks::emptyIfEnded);
    }

    private static Future<Optional<Visitor>> emptyIfEnded(Throwable cause) {
        return Status.fromThrowable(cause).getCode() == Status.Code.NOT_FOUND
                ? Future.succeededFuture(Optional.empty())
                : Future.failedFuture(cause);
    }

    private <T> Future<T> after(CompletionStage<T> call) {
        return Future.fromCompletionStage(call, vertx.getOrCreateContext());
    }

    /** Returns the methods for which this portal can take on a check now. */
    private List<SignIn.Method> methods(boolean hasPassword) {
        SignInMethods present = methods.get();
        return running.get() >= AT_ONCE
                ? List.of()
                : Stream.of(
                                present.directory()
                                        .filter(known -> hasPassword || known.hasSearchAccount())
                                        .map(known -> SignIn.Method.METHOD_DIRECTORY),
                                present.provider().map(known -> SignIn.Method.METHOD_OPENID_CONNECT))
                        .flatMap(Optional::stream)
                        .toList();
    }

    /** Returns the visitor with the present groups; empty if the sign-in has ended. An outage ends none. */
    private Future<Optional<Visitor>> check(Visitor visitor, String credential) {
        running.incrementAndGet();
        return vertx.executeBlocking(() -> ask(visitor, visitor.open(Seal.Purpose.CREDENTIAL, credential)), false)
                .andThen(asked -> running.decrementAndGet())
                .compose(standing -> standing.isPresent() ? confirm(visitor, standing.get()) : end(visitor))
                .onFailure(cause -> LOG.warn(
                        "could not check the account of user='{}' again: {}", visitor.user(), cause.getMessage()))
                .timeout(WAIT_SECONDS, TimeUnit.SECONDS)
                .otherwise(Optional.of(visitor));
    }

    private Optional<Standing> ask(Visitor visitor, JsonObject kept) throws DirectoryException, TokenException {
        String secret = kept.getString(SECRET);
        if (visitor.signIn().getMethod() == SignIn.Method.METHOD_DIRECTORY) {
            return methods.get()
                    .directory()
                    .orElseThrow()
                    .checkAgain(secret, visitor.secrets().password())
                    .filter(person -> isSame(person.name(), visitor))
                    .map(person -> new Standing(person.groups(), secret, ""));
        }
        OidcClient client = methods.get().provider().orElseThrow();
        String issuer = kept.getString(PROVIDER, client.provider());
        if (!issuer.equals(client.provider())) {
            // The site has changed its provider. The new one must not get this token, and would end the sign-in.
            return Optional.of(new Standing(visitor.signIn().getGroupsList(), secret, issuer));
        }
        return client.refresh(secret)
                .filter(fresh -> fresh.name().map(name -> isSame(name, visitor)).orElse(true))
                .map(fresh -> new Standing(
                        fresh.name().isPresent()
                                ? fresh.groups()
                                : visitor.signIn().getGroupsList(),
                        fresh.refreshToken(),
                        issuer));
    }

    private static boolean isSame(String name, Visitor visitor) {
        return NameForm.spelling(name).equals(NameForm.spelling(visitor.user()));
    }

    private Future<Optional<Visitor>> confirm(Visitor visitor, Standing standing) {
        ConfirmSignInRequest request = ConfirmSignInRequest.newBuilder()
                .setToken(visitor.token())
                .addAllGroups(standing.groups())
                .setCredential(credential(visitor.seal(), standing.secret(), standing.provider()))
                .build();
        return after(brokers.callAsync(SignInServiceGrpc.getConfirmSignInMethod(), request))
                .map(answer -> Optional.of(new Visitor(visitor.token(), answer.getSignIn(), visitor.secrets())))
                .recover(AccountChecks::emptyIfEnded);
    }

    private Future<Optional<Visitor>> end(Visitor visitor) {
        LOG.info("signing out user='{}', whom the directory or provider no longer accepts", visitor.user());
        DeleteSignInRequest request =
                DeleteSignInRequest.newBuilder().setToken(visitor.token()).build();
        return after(brokers.callAsync(SignInServiceGrpc.getDeleteSignInMethod(), request))
                .map(Optional.empty());
    }
}
