package io.usher.node.api.access;

import io.usher.core.model.LogTime;
import io.usher.core.model.broker.Site;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.AccountNames;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SecuritySettings;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.caller.Denial;
import io.usher.node.api.caller.Identity;
import io.usher.node.oidc.TokenHolder;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds the sign-in of a token in the replicated state. Thread-safe. */
public final class SignInLookup {

    /** How long a broker that knows a token waits to hear that its state is current. */
    private static final Duration CONFIRMATION = Duration.ofMillis(500);

    private final Calls calls;
    private final Predicate<X509Certificate> isOnRevocationList;

    /** As of the latest lookup, which precedes every use of a sign-in. */
    private volatile Optional<Site> latest = Optional.empty();

    SignInLookup(Calls calls, Predicate<X509Certificate> isOnRevocationList) {
        this.isOnRevocationList = isOnRevocationList;
        this.calls = calls;
    }

    /**
     * Reads linearizably, so that signing in and out counts at every broker at once. Without a primary a sign-in that
     * this broker knows still counts, and the read of any other fails.
     *
     * @return empty if the token has no sign-in, or if it has ended
     */
    public CompletionStage<ReadResult<Optional<SignIn>>> find(Call call, String tokenSha256) {
        return find(call, view -> live(view, tokenSha256).filter(signIn -> !signIn.isLink()));
    }

    /** The same, but also finds a link, which proves nothing before it is redeemed. */
    public CompletionStage<ReadResult<Optional<SignIn>>> findWithLinks(Call call, String tokenSha256) {
        return find(call, view -> live(view, tokenSha256));
    }

    private CompletionStage<ReadResult<Optional<SignIn>>> find(
            Call call, Function<BrokerView, Optional<SignIn>> query) {
        return call.read(Freshness.STALE, query)
                .thenCompose(here -> here.value().isEmpty()
                        ? call.read(Freshness.LINEARIZABLE, query)
                        : calls.open(CONFIRMATION)
                                .read(Freshness.LINEARIZABLE, query)
                                .exceptionallyCompose(unconfirmed -> call.read(Freshness.STALE, query)));
    }

    LogTime logTime() {
        return calls.logTime();
    }

    /** The same within the deadline of the present call. */
    CompletionStage<ReadResult<Optional<SignIn>>> find(String tokenSha256) {
        return find(calls.open(), tokenSha256);
    }

    /** Finds a sign-in whose expired password may be changed now. It counts for nothing else. */
    public CompletionStage<ReadResult<Optional<SignIn>>> findForPasswordChange(Call call, String tokenSha256) {
        return call.read(
                Freshness.LINEARIZABLE,
                view -> view.security()
                        .signIn(tokenSha256)
                        .filter(signIn -> signIn.claims().passwordExpired())
                        .filter(signIn -> !signIn.under(view.securitySettings()).isOver(calls.logTime()))
                        .filter(signIn -> view.security()
                                .secondFactors()
                                .isComplete(signIn, view.securitySettings().secondFactor())));
    }

    /** Returns a check for each message of a stream. It never waits: an answer that is late counts for the next one. */
    BooleanSupplier hasEnded(SignIn signIn) {
        AtomicBoolean ended = new AtomicBoolean();
        return () -> {
            calls.open(CONFIRMATION)
                    .read(
                            Freshness.STALE,
                            view -> live(view, signIn.tokenSha256()).isEmpty())
                    .thenAccept(isGone -> ended.compareAndSet(false, isGone.value()));
            return ended.get();
        };
    }

    /** Returns the sign-in or link of a token unless it has ended. */
    public Optional<SignIn> live(BrokerView view, String tokenSha256) {
        SecuritySettings settings = view.securitySettings();
        latest = view.site();
        LogTime now = view.now().max(calls.logTime());
        return view.security()
                .signIn(tokenSha256)
                .map(signIn -> signIn.under(settings))
                .filter(signIn -> !signIn.isOver(now))
                .filter(view::isAuthenticated)
                .filter(signIn -> !isRevoked(signIn.claims(), view.roles()));
    }

    private boolean isRevoked(SignInClaims claims, RoleTable table) {
        List<X509Certificate> chain =
                claims.certificates().stream().map(VerifiedCertificate::decode).toList();
        return !chain.isEmpty()
                && (chain.stream().anyMatch(isOnRevocationList)
                        || VerifiedCertificate.isRevoked(chain.getFirst(), claims.callerNames(), table));
    }

    boolean mayHaveRoles(SignInClaims claims) {
        return latest.map(Site::securitySettings)
                .orElseGet(SecuritySettings.DEFAULTS::withAllProtections)
                .allowsRoles(claims.method());
    }

    /** A bearer token may stand for a password alone, and nobody is there to type a code. */
    void requireSecondFactor(TokenHolder holder, String address, String method) {
        SecondFactorPolicy policy = calls.secondFactorPolicy();
        if (policy.required()
                && !policy.exempts(address)
                && policy.acceptedOf(holder.factorClaims()).isEmpty()) {
            throw Denial.unknown(
                    method,
                    "the site requires a second factor, and the token has none of the claims of"
                            + " security.second-factor-claims");
        }
    }

    /** Returns the identity of the person: that of the caller who signed in, or names of the kinds user and group. */
    Identity identity(SignInClaims claims) {

        List<String> groups = claims.groups().stream().map(GroupName::value).toList();
        List<String> names = claims.method() == SignInMethod.CALLER
                ? claims.callerNames()
                : AccountNames.of(latest.orElseThrow(), claims.user().value(), claims.groups());
        return new Identity(names, claims.user().value(), List.of(), groups, !claims.areGroupsKnown());
    }
}
