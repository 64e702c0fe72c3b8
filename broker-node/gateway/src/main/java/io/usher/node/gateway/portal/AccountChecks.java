package io.usher.node.gateway.portal;

import io.grpc.Status;
import io.usher.client.SiteClient;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SignInStatus;
import io.usher.node.gateway.directory.Directory;
import io.usher.node.gateway.directory.DirectoryException;
import io.usher.node.gateway.site.Recipients;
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
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    private final Vertx vertx;
    private final SiteClient brokers;
    private final Supplier<SignInMethods> methods;
    private final Supplier<CompletionStage<Set<SignIn.Method>>> accepted;
    private final AtomicInteger running = new AtomicInteger();

    /** An account that is still good, and the secret for its next check. */
    private record Standing(List<String> groups, boolean groupsUnknown, CheckCredential credential) {

        static Standing withGroupsOf(SignIn signIn, CheckCredential credential) {
            return new Standing(signIn.getGroupsList(), signIn.getGroupsUnknown(), credential);
        }
    }

    /** @param accepted the methods whose sign-ins count at this portal */
    AccountChecks(
            Vertx vertx,
            SiteClient brokers,
            Supplier<SignInMethods> methods,
            Supplier<CompletionStage<Set<SignIn.Method>>> accepted) {
        this.accepted = accepted;
        this.vertx = vertx;
        this.brokers = brokers;
        this.methods = methods;
    }

    /**
     * Reads a sign-in, and checks its account if that is due. Empty if it has ended, or if this portal lacks its
     * method.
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
                .compose(answer -> accepts(answer.getSignIn().getMethod()).compose(isAccepted -> {
                    if (!isAccepted) {
                        return Future.succeededFuture(Optional.<Visitor>empty());
                    }
                    Visitor visitor = visitorOf.apply(answer.getSignIn());
                    return answer.getCredential().isEmpty()
                            ? Future.succeededFuture(Optional.of(visitor))
                            : check(visitor, answer.getCredential());
                }))
                .recover(AccountChecks::emptyIfEnded);
    }

    /** A console link does not wait for the site's settings, since it is the way to repair them. */
    private Future<Boolean> accepts(SignIn.Method method) {
        return method == SignIn.Method.METHOD_CALLER
                ? Future.succeededFuture(true)
                : after(accepted.get()).map(known -> known.contains(method));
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
        return vertx.executeBlocking(() -> ask(visitor, CheckCredential.open(visitor, credential)), false)
                .andThen(asked -> running.decrementAndGet())
                .compose(standing -> standing.isPresent() ? confirm(visitor, standing.get()) : end(visitor))
                .onFailure(cause -> LOG.warn(
                        "could not check the account of user='{}' again: {}", visitor.user(), cause.getMessage()))
                .timeout(WAIT_SECONDS, TimeUnit.SECONDS)
                .otherwise(Optional.of(visitor));
    }

    private Optional<Standing> ask(Visitor visitor, CheckCredential credential)
            throws DirectoryException, TokenException, IOException {
        return visitor.signIn().getMethod() == SignIn.Method.METHOD_DIRECTORY
                ? askDirectory(visitor, credential, methods.get())
                : askProvider(visitor, credential, methods.get());
    }

    private static Optional<Standing> askDirectory(Visitor visitor, CheckCredential credential, SignInMethods present)
            throws DirectoryException, IOException {
        Optional<Directory> directory =
                present.directory().filter(Directory::hasSearchAccount).isPresent()
                        ? present.directory()
                        : present.directoryFor(visitor.secrets().recipients());
        if (directory.isEmpty()) {
            return unchecked(visitor, credential);
        }
        return directory
                .get()
                .checkAgain(credential.secret(), visitor.secrets().password())
                .filter(person -> isSame(person.name(), visitor))
                .map(person -> new Standing(person.groups(), false, credential));
    }

    private static Optional<Standing> askProvider(Visitor visitor, CheckCredential credential, SignInMethods present)
            throws TokenException, IOException {
        Optional<OidcClient> trusted = credential.recipients().isPresent()
                ? present.providerFor(credential.recipients().get())
                : present.provider();
        Optional<OidcClient> client = trusted.filter(found ->
                credential.provider().isEmpty() || credential.provider().equals(found.provider()));
        if (client.isEmpty()) {
            return unchecked(visitor, credential);
        }
        return client.get()
                .refresh(credential.secret())
                .filter(fresh -> fresh.name().map(name -> isSame(name, visitor)).orElse(true))
                .map(fresh -> {
                    CheckCredential next = credential.withSecret(fresh.refreshToken());
                    return fresh.name().isPresent()
                            ? new Standing(fresh.groups(), fresh.groupsUnknown(), next)
                            : Standing.withGroupsOf(visitor.signIn(), next);
                });
    }

    /** Other portals may have other servers, so the sign-in stays. It is the site that ends those of a removed one. */
    private static Optional<Standing> unchecked(Visitor visitor, CheckCredential credential) {
        LOG.info("cannot check user='{}' again: the sign-in servers or their CAs have changed", visitor.user());
        return Optional.of(Standing.withGroupsOf(visitor.signIn(), credential));
    }

    private static boolean isSame(String name, Visitor visitor) {
        return NameForm.spelling(name).equals(NameForm.spelling(visitor.user()));
    }

    private Future<Optional<Visitor>> confirm(Visitor visitor, Standing standing) {
        ConfirmSignInRequest request = ConfirmSignInRequest.newBuilder()
                .setToken(visitor.token())
                .addAllGroups(standing.groups())
                .setGroupsUnknown(standing.groupsUnknown())
                .setCredential(standing.credential().close(visitor.seal()))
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

    /**
     * What the next check of an account needs. The site keeps it, sealed with the sign-in's token.
     *
     * @param secret the refresh token, or the name as it was typed; empty if there can be no check
     * @param provider the issuer and client of the refresh token; empty for none
     * @param recipients who may get the refresh token; empty for none, and in sign-ins stored without them
     */
    record CheckCredential(String secret, String provider, Optional<Recipients> recipients) {

        static final CheckCredential NONE = ofName("");

        static CheckCredential ofName(String typed) {
            return new CheckCredential(typed, "", Optional.empty());
        }

        static CheckCredential open(Visitor visitor, String sealed) {
            JsonObject json = visitor.open(Seal.Purpose.CREDENTIAL, sealed);
            return new CheckCredential(
                    json.getString("secret"),
                    json.getString("provider", ""),
                    Optional.ofNullable(json.getString("to")).map(Recipients::new));
        }

        CheckCredential withSecret(String next) {
            return new CheckCredential(next, provider, recipients);
        }

        /** Returns the text for the site; empty if there can be no check. */
        String close(Seal seal) {
            JsonObject json = JsonObject.of("secret", secret, "provider", provider);
            recipients.ifPresent(known -> json.put("to", known.text()));
            String sealed = secret.isEmpty() ? "" : seal.close(Seal.Purpose.CREDENTIAL, json);
            if (sealed.length() > SignInStatus.MAX_CREDENTIAL) {
                LOG.warn(
                        "a refresh token of {} characters is too long to keep; the account is not checked again",
                        secret.length());
                return "";
            }
            return sealed;
        }

        @Override
        public String toString() {
            return "CheckCredential";
        }
    }
}
