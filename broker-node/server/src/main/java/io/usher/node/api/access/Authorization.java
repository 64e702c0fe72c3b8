package io.usher.node.api.access;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SignIn;
import io.usher.node.api.access.CallerRoles.Known;
import io.usher.node.api.call.CallLog;
import io.usher.node.api.call.Calls;
import io.usher.node.api.caller.AccessTable;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Denial;
import io.usher.node.api.caller.Identity;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.oidc.OidcTokens;
import io.usher.node.oidc.TokenException;
import io.usher.node.oidc.TokenHolder;
import io.usher.node.pki.Holder;
import io.usher.node.wire.SignInToken;
import io.usher.node.wire.Sockets;
import io.usher.node.wire.UnauthenticatedConnections;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.ErrorReason;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Authenticates callers, and admits the calls that {@link AccessTable} allows. A connection without TLS is local
 * (loopback or the broker's socket) and counts as an administrator unless it presents a token. Thread-safe.
 */
public final class Authorization implements ServerInterceptor {

    private static final String SIGNED_OUT = "the sign-in has ended, or belongs to another site: sign in again";

    private final Supplier<RoleTable> table;
    private final CallerRoles roles;
    private final CredentialCheck credentials;
    private final Optional<SignInLookup> signIns;
    private final Optional<OidcTokens> tokens;
    private final BooleanSupplier hasCaughtUp;
    private final Predicate<SSLSession> isRevoked;
    /**
     * Creates an authorization by certificates only.
     *
     * @param table returns the current role table; called for every call
     * @param administrators identities that are administrators on this broker, whatever the table says
     */
    public Authorization(Supplier<RoleTable> table, List<IdentityPattern> administrators) {
        this(table, administrators, Optional.empty());
    }

    /**
     * Creates an authorization that also accepts tokens.
     *
     * @param tokens checks them
     */
    public Authorization(Supplier<RoleTable> table, List<IdentityPattern> administrators, Optional<OidcTokens> tokens) {
        this(table, administrators, tokens, () -> true, session -> false);
    }

    /**
     * Creates the authorization of a starting broker, whose table may be outdated at first.
     *
     * @param hasCaughtUp whether the table has everything that was committed before the start; remains true from then
     *     on
     * @param isRevoked whether a certificate was revoked after the connection had been made with it
     */
    public Authorization(
            Supplier<RoleTable> table,
            List<IdentityPattern> administrators,
            Optional<OidcTokens> tokens,
            BooleanSupplier hasCaughtUp,
            Predicate<SSLSession> isRevoked) {
        this(new CallerRoles(table, administrators), tokens, hasCaughtUp, isRevoked, Optional.empty());
    }

    private Authorization(
            CallerRoles roles,
            Optional<OidcTokens> tokens,
            BooleanSupplier hasCaughtUp,
            Predicate<SSLSession> isRevoked,
            Optional<SignInLookup> signIns) {
        this.table = roles.table;
        this.roles = roles;
        this.tokens = tokens;
        this.hasCaughtUp = hasCaughtUp;
        this.isRevoked = isRevoked;
        this.signIns = signIns;
        this.credentials = new CredentialCheck(
                table,
                () -> signIns.map(SignInLookup::logTime).orElseGet(() -> new LogTime(System.currentTimeMillis())));
    }

    /** Returns an authorization that also accepts the tokens of sign-ins. */
    public Authorization withSignIns(Calls calls, Predicate<X509Certificate> isOnRevocationList) {
        return new Authorization(
                roles, tokens, hasCaughtUp, isRevoked, Optional.of(new SignInLookup(calls, isOnRevocationList)));
    }

    /** Returns the sign-ins of an authorization that accepts them. */
    public SignInLookup signIns() {
        return signIns.orElseThrow();
    }

    public StaffAccounts staff() {
        return new StaffAccounts(roles.administrators);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Optional<String> token = BearerToken.in(headers).filter(text -> text.startsWith(SignInToken.PREFIX));
        if (token.isEmpty() || signIns.isEmpty()) {
            return admit(call, headers, next, method -> caller(call, headers, method));
        }
        return DeferredCall.after(
                signIns.get().find(SignInToken.sha256(token.get())),
                call,
                found -> admit(call, headers, next, method -> {
                    SignIn signIn = found.value().orElseThrow(() -> Denial.unknown(method, SIGNED_OUT));
                    return caller(signIn, ClientAddress.of(call));
                }));
    }

    /** @param authentication finds the caller, given the short name of the method */
    private <Q, R> ServerCall.Listener<Q> admit(
            ServerCall<Q, R> call,
            Metadata headers,
            ServerCallHandler<Q, R> next,
            Function<String, Caller> authentication) {
        RoleTable present = table.get();
        Caller caller;
        try {
            caller = check(call, authentication);
        } catch (ApiException e) {
            StatusMapping.close(call, StatusMapping.toStatus(e));
            return new ServerCall.Listener<>() {};
        }
        // An enrolling caller still counts as unauthenticated: it has not proved its identity.
        if (!caller.identity().equals(Identity.NONE)) {
            UnauthenticatedConnections.letIn(call.getAttributes());
        }
        // The certificate of a signed-in call is the portal's, and portal users must not be able to renew it for their
        // own keys.
        SSLSession shown = caller.isSignedIn() ? null : call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        Context context = Context.current().withValues(Caller.KEY, caller, VerifiedCertificate.SESSION, shown);
        if (call.getMethodDescriptor().getType() == MethodType.UNARY) {
            return Contexts.interceptCall(context, call, headers, next);
        }
        BooleanSupplier hasEnded =
                caller.signIn().map(signIn -> signIns().hasEnded(signIn)).orElse(() -> hasExpired(caller));
        RevocableStream<Q, R> stream = new RevocableStream<>(
                call,
                table,
                present,
                () -> hasEnded.getAsBoolean() || showsRevoked(call),
                () -> requireStill(call, caller, hasEnded));
        return stream.guard(Contexts.interceptCall(context, stream, headers, next));
    }

    private Caller check(ServerCall<?, ?> call, Function<String, Caller> authentication) {
        // Read before the table: the other way round, an outdated table could pass for the current one.
        boolean isCertain = hasCaughtUp.getAsBoolean();
        String method = call.getMethodDescriptor().getFullMethodName();
        requireUnrevoked(call, isCertain);
        Caller caller = authentication.apply(shortName(method));
        CallLog.madeBy(caller);
        requireRole(method, caller, isCertain);
        // Streams are checked again when the table changes.
        if (!isCertain && call.getMethodDescriptor().getType() == MethodType.UNARY) {
            requireHarmless(method, caller.identity());
        }
        return caller;
    }

    /** Checks a caller who was admitted before. */
    private void requireStill(ServerCall<?, ?> call, Caller caller, BooleanSupplier hasEnded) {
        boolean isCertain = hasCaughtUp.getAsBoolean();
        String method = call.getMethodDescriptor().getFullMethodName();
        requireUnrevoked(call, isCertain);
        if (hasEnded.getAsBoolean()) {
            throw Denial.unknown(
                    shortName(method),
                    caller.isSignedIn() ? SIGNED_OUT : "the token presented at the start of the call has expired");
        }
        requireRole(method, asOfNow(caller), isCertain);
    }

    /** Connections stay open when a certificate is revoked, so that a stolen key could still be used on them. */
    private void requireUnrevoked(ServerCall<?, ?> call, boolean isCertain) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        credentials.require(session, shortName(call.getMethodDescriptor().getFullMethodName()), isCertain);
        boolean isHolderRevoked = session != null
                && !table.get().revoked().isEmpty()
                && certificate(session).filter(this::isRevoked).isPresent();
        if (isHolderRevoked || showsRevoked(call)) {
            throw Denial.unknown(
                    shortName(call.getMethodDescriptor().getFullMethodName()),
                    "the client certificate has been revoked" + (isHolderRevoked ? howToJoinAgain(call) : ""));
        }
    }

    private static String howToJoinAgain(ServerCall<?, ?> call) {
        X509Certificate revoked = Optional.ofNullable(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
                .flatMap(Authorization::certificate)
                .orElseThrow();
        try {
            return " (to get a new one, " + Holder.of(revoked).howToJoinAgain() + ")";
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a certificate that was revoked by its names has names", e);
        }
    }

    private boolean showsRevoked(ServerCall<?, ?> call) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        return session != null && (isRevoked.test(session) || credentials.refuses(session));
    }

    /** Whether the site revoked the certificates of this holder or login until a time after this one was issued. */
    private boolean isRevoked(X509Certificate certificate) {
        RoleTable present = table.get();
        return !present.revoked().isEmpty()
                && VerifiedCertificate.isRevoked(
                        certificate,
                        roles.of(certificate, () -> CertificateNames.of(certificate))
                                .identity()
                                .names(),
                        present);
    }

    /**
     * Refuses for now what an outdated table must not allow, since the caller may have lost the role meanwhile. Clients
     * are admitted, as they would be by a broker that has not received the change yet.
     */
    private void requireHarmless(String method, Identity identity) {
        boolean isForStaff =
                AccessTable.OPERATORS.containsAll(AccessTable.rolesOf(method).orElseThrow());
        if (isForStaff && !identity.isOfThisMachine() && !roles.isAdministrator(identity)) {
            throw ApiException.of(ErrorReason.ERROR_REASON_NOT_READY);
        }
    }

    private boolean hasExpired(Caller caller) {
        return caller.expires().isPresent()
                && tokens.orElseThrow().isOver(caller.expires().get());
    }

    private static String shortName(String method) {
        return method.substring(method.lastIndexOf('.') + 1);
    }

    /** Returns an admitted caller with the roles of the current table. */
    private Caller asOfNow(Caller caller) {
        Identity identity = caller.identity();
        if (caller.signIn().isPresent()) {
            return caller(caller.signIn().get(), caller.address());
        }
        return identity.isOfThisMachine()
                ? caller
                : new Caller(identity, roles.of(identity, () -> identity).roles(), caller.address());
    }

    /** Returns a person who is signed in, with the present roles. */
    public Caller caller(SignIn signIn, String address) {
        Identity identity = signIns().identity(signIn.claims());
        Set<Role> granted = signIns().mayHaveRoles(signIn.claims()) ? roles.ofSignIn(identity) : Set.of();
        return new Caller(identity, granted, address, Optional.empty(), Optional.of(signIn));
    }

    /** @param isCertain whether the roles are those of a table that has caught up */
    private void requireRole(String method, Caller caller, boolean isCertain) {
        String shortName = shortName(method);
        Optional<Set<Role>> allowed = AccessTable.rolesOf(method);
        if (allowed.isEmpty()) {
            throw Denial.of(shortName, Set.of(), caller).because("this broker version has no access rule for the call");
        }
        if (!AccessTable.isOpen(allowed.get()) && !caller.hasAny(allowed.get())) {
            throw isCertain
                    ? Denial.of(shortName, allowed.get(), caller).because(howToGetIt(caller))
                    : ApiException.of(ErrorReason.ERROR_REASON_NOT_READY);
        }
        caller.requireMachineWhereNeeded(method, allowed.get());
    }

    private String howToGetIt(Caller caller) {
        if (caller.identity().isCredential()) {
            return "a credential has only the role that it was created with";
        }
        return roles.hasAdministrator()
                ? "an administrator grants roles with 'usher role grant'"
                : "there is no administrator yet: set security.administrators in the broker's configuration";
    }

    private Caller caller(ServerCall<?, ?> call, Metadata headers, String method) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        Optional<String> token = BearerToken.in(headers);
        if (token.isPresent()) {
            // A token takes precedence over the certificate of the connection.
            TokenHolder holder = holder(token.get(), method);
            if (!hasCaughtUp.getAsBoolean()) {
                // The site may have begun to require a second factor since this broker's last snapshot.
                throw ApiException.of(ErrorReason.ERROR_REASON_NOT_READY);
            }
            signIns.ifPresent(lookup -> lookup.requireSecondFactor(holder, ClientAddress.of(call), method));
            Identity identity = BearerToken.identity(holder);
            Known found = roles.of(identity, () -> identity);
            return new Caller(
                    found.identity(),
                    found.roles(),
                    ClientAddress.of(call),
                    Optional.of(holder.expires()),
                    Optional.empty());
        }
        if (session == null) {
            boolean isAtSocket = Sockets.isFile(call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR));
            return Caller.local(isAtSocket ? Identity.ROOT : Identity.LOCAL, ClientAddress.of(call));
        }
        Optional<X509Certificate> shown = certificate(session);
        if (shown.isEmpty()
                && AccessTable.allowsUnauthenticated(call.getMethodDescriptor().getFullMethodName())) {
            return new Caller(Identity.NONE, Set.of(), ClientAddress.of(call));
        }
        X509Certificate certificate =
                shown.orElseThrow(() -> Denial.unknown(method, "no client certificate was presented"));
        Known found = roles.of(certificate, () -> CertificateNames.of(certificate));
        return new Caller(found.identity(), found.roles(), ClientAddress.of(call));
    }

    private TokenHolder holder(String token, String method) {
        OidcTokens issuer = tokens.orElseThrow(() -> Denial.unknown(
                method, "a token was presented, but this broker does not accept tokens: oidc.issuer is not set"));
        try {
            return issuer.holder(token);
        } catch (TokenException e) {
            throw e.isTemporary()
                    ? ApiException.of(
                            ErrorReason.ERROR_REASON_TOKEN_KEYS_UNKNOWN,
                            new Detail("detail", String.valueOf(e.getMessage())))
                    : Denial.unknown(method, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Whether the holder of a certificate may read the state of the site through another endpoint, such as monitoring.
     */
    public boolean mayKnow(SSLSession session) {
        String method = ClusterServiceGrpc.getGetClusterStatusMethod().getFullMethodName();
        Set<Role> allowed = AccessTable.rolesOf(method).orElseThrow();
        return certificate(session)
                .filter(certificate -> !isRevoked.test(session) && !isRevoked(certificate))
                .filter(certificate -> !credentials.refuses(session))
                .map(certificate -> roles.of(certificate, () -> CertificateNames.of(certificate)))
                .filter(found -> found.roles().stream().anyMatch(allowed::contains))
                .isPresent();
    }

    static Optional<X509Certificate> certificate(SSLSession session) {
        try {
            Certificate[] chain = session.getPeerCertificates();
            return chain.length > 0 && chain[0] instanceof X509Certificate own ? Optional.of(own) : Optional.empty();
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }
}
