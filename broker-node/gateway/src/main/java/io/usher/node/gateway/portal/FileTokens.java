package io.usher.node.gateway.portal;

import com.google.common.base.Throwables;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.grpc.Status;
import io.usher.client.CallFailedException;
import io.usher.node.config.Address;
import io.usher.node.gateway.AssigningRouter;
import io.usher.node.gateway.CallFailures;
import io.usher.node.gateway.HostFailover;
import io.usher.node.gateway.portal.rdp.RelayException;
import io.usher.node.gateway.portal.tunnel.TunnelAdmission;
import io.usher.node.gateway.portal.tunnel.TunnelTarget;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.rdp.Reason;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.GetSessionRequest;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.GetSignInResponse;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tokens with which .rdp files open a tunnel. Each tunnel gets an assignment of its own, so the site's rules apply
 * to every connection and the client never sees a ticket. Thread-safe.
 *
 * <p>A token launches its resource within {@link #LIFETIME}. Once used, it reconnects to that session for as long as
 * the sign-in lasts.
 *
 * <p>A token is the hash of a sign-in's token, a dot, and a sealed request. Its key derives from the sign-in's salt,
 * which any portal can read until the sign-in ends. The sign-in's token is only inside the seal: so a file is no
 * sign-in, and whoever reads the site's state cannot make a file.
 */
final class FileTokens implements TunnelAdmission {
    static final Duration LIFETIME = Duration.ofMinutes(5);

    /** At one gateway, within {@link #LIFETIME}. A client needs one for each dialog and each wrong password. */
    static final int MAX_TUNNELS = 20;

    private static final int MAX_SESSIONS = 1000;
    private static final int MAX_COUNTED = 100_000;
    private static final Pattern FORM = Pattern.compile("([0-9a-f]{64})\\.([\\w-]{1,446})");

    private final Assigner assigner;
    private final AccountChecks accounts;
    private final ScreenLocks locks;
    private final InstantSource clock;
    private final Cache<String, Usage> usages = CacheBuilder.newBuilder()
            .expireAfterWrite(LIFETIME)
            .maximumSize(MAX_COUNTED)
            .build();

    /** How often a token was used at this gateway, and the session that it got last. */
    private record Usage(AtomicInteger tunnels, AtomicReference<String> session) {}

    FileTokens(Assigner assigner, AccountChecks accounts, ScreenLocks locks, InstantSource clock) {
        this.locks = locks;
        this.assigner = assigner;
        this.accounts = accounts;
        this.clock = clock;
    }

    /** Returns a token that repeats a request which the brokers have granted; it has fewer than 512 characters. */
    String issue(Visitor visitor, InetAddress client, AssignSessionRequest request, String grantedSession) {
        String hash = SignInToken.sha256(visitor.token());
        FileToken token = FileToken.of(visitor, client, clock.instant().plus(LIFETIME), request, grantedSession);
        return hash + "." + token.sealedWith(seal(hash, visitor.signIn()));
    }

    @Override
    public Future<TunnelTarget> admit(String token, InetAddress client) {
        Matcher parts = FORM.matcher(token);
        if (!parts.matches()) {
            return Future.failedFuture(badToken());
        }
        return Future.fromCompletionStage(signIn(parts.group(1))
                        .thenCompose(found -> admit(open(parts.group(1), found.getSignIn(), parts.group(2)), client)))
                .recover(cause -> Future.failedFuture(refusal(cause)));
    }

    private CompletionStage<TunnelTarget> admit(FileToken token, InetAddress client) {
        // An open tunnel counts as use of the sign-in, as an open tab does.
        Supplier<Future<Boolean>> mayStay =
                () -> accounts.findForTunnel(token.signInToken(), false).map(Optional::isPresent);
        return accounts.findForTunnel(token.signInToken(), true)
                .map(found -> found.orElseThrow(
                                () -> new RelayException(GatewayReason.UNAUTHENTICATED, "the sign-in has ended"))
                        .signIn())
                .toCompletionStage()
                .thenCompose(signIn -> assign(signIn, token, client, HostFailover.first(assigner.reports()), mayStay));
    }

    private FileToken open(String hash, SignIn signIn, String sealed) {
        return seal(hash, signIn)
                .open(Seal.Purpose.RDP_FILE, sealed)
                .map(FileToken::new)
                .filter(token -> SignInToken.sha256(token.signInToken()).equals(hash))
                .orElseThrow(FileTokens::badToken);
    }

    private CompletionStage<TunnelTarget> assign(
            SignIn signIn,
            FileToken token,
            InetAddress client,
            HostFailover failover,
            Supplier<Future<Boolean>> mayStay) {
        String user = signIn.getUser();
        if (!token.isFor(client)) {
            throw new RelayException(
                    GatewayReason.OTHER_ADDRESS, "user='" + user + "' downloaded the .rdp file from another address");
        }
        Usage first = new Usage(new AtomicInteger(), new AtomicReference<>(token.grantedSession()));
        Usage usage = Objects.requireNonNullElse(usages.asMap().putIfAbsent(token.id(), first), first);
        return request(user, token, Objects.requireNonNull(usage.session().get()))
                .thenCompose(request -> {
                    // Counted late, so that a client's retries during an outage of the brokers do not use the file up.
                    if (usage.tunnels().incrementAndGet() > MAX_TUNNELS) {
                        throw new RelayException(GatewayReason.FILE_USED_UP, describe(user, "was used too often"));
                    }
                    return assignUnlessLocked(
                            new Visitor(token.signInToken(), signIn, SignInSecrets.NONE), client, request);
                })
                .thenApply(answer -> {
                    usage.session().set(answer.getAssignment().getSession());
                    return target(
                            answer.getAssignment(),
                            failover,
                            () -> assign(signIn, token, client, failover.next(), mayStay),
                            mayStay);
                });
    }

    /** A client that reconnects by itself still has the password, so the host's logon would not stop it. */
    private CompletionStage<AssignSessionResponse> assignUnlessLocked(
            Visitor visitor, InetAddress client, AssignSessionRequest.Builder request) {
        return assigner.assign(visitor, client, request).thenCompose(answer -> {
            if (Launch.isNew(answer.getAssignment())) {
                return CompletableFuture.completedFuture(answer);
            }
            return locks.signOutIfLocked(visitor, answer.getAssignment().getSession())
                    .thenApply(isLocked -> {
                        if (isLocked) {
                            throw new RelayException(
                                    GatewayReason.SCREEN_LOCKED,
                                    describe(visitor.user(), "is from before the screen lock"));
                        }
                        return answer;
                    });
        });
    }

    private CompletionStage<AssignSessionRequest.Builder> request(String user, FileToken token, String lastSession) {
        boolean isExpired = token.isExpired(clock.instant());
        return ownSession(user, token).thenCompose(own -> {
            if (own.isPresent()) {
                // Microsoft's clients connect twice, and the first connection may not have started the application.
                boolean isLaunched =
                        isExpired || own.get().getRunningResourcesList().contains(token.resource());
                return CompletableFuture.completedFuture(isLaunched ? token.reconnectTo(own.get()) : token.launch());
            }
            if (isExpired) {
                throw new RelayException(
                        GatewayReason.FILE_EXPIRED, describe(user, "has expired, and has no session to return to"));
            }
            return hasEnded(token, lastSession).thenApply(hasEnded -> {
                if (hasEnded) {
                    throw new RelayException(
                            GatewayReason.FILE_EXPIRED, describe(user, "belongs to a session that has ended"));
                }
                return token.launch();
            });
        });
    }

    private CompletionStage<Optional<Session>> ownSession(String user, FileToken token) {
        ListSessionsRequest request = ListSessionsRequest.newBuilder()
                .setUser(user)
                .setPageSize(MAX_SESSIONS)
                .build();
        return assigner.brokers()
                .callAsync(SessionServiceGrpc.getListSessionsMethod(), request)
                .thenApply(found ->
                        found.getSessionsList().stream().filter(token::owns).findFirst());
    }

    /** The brokers do not list ended sessions, but find the recent ones by name. */
    private CompletionStage<Boolean> hasEnded(FileToken token, String session) {
        if (session.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        GetSessionRequest request =
                GetSessionRequest.newBuilder().setName(session).build();
        return assigner.brokers()
                .callAsync(SessionServiceGrpc.getGetSessionMethod(), request)
                .thenApply(found ->
                        token.owns(found.getSession()) && found.getSession().getState() == Session.State.STATE_ENDED)
                .exceptionallyCompose(cause -> Status.fromThrowable(cause).getCode() == Status.Code.NOT_FOUND
                        ? CompletableFuture.completedFuture(false)
                        : CompletableFuture.failedFuture(cause));
    }

    private static String describe(String user, String problem) {
        return "the .rdp file of user='" + user + "' " + problem;
    }

    private static TunnelTarget target(
            Assignment assignment,
            HostFailover failover,
            Supplier<CompletionStage<TunnelTarget>> again,
            Supplier<Future<Boolean>> mayStay) {
        return new TunnelTarget(
                assignment.getSession(),
                AssigningRouter.endpoints(assignment).stream()
                        .map(Address::parse)
                        .toList(),
                assignment.getTicket(),
                cause -> failover.failed(assignment, cause)
                        .thenCompose(mayRetry -> mayRetry
                                ? again.get().thenApply(Optional::of)
                                : CompletableFuture.completedFuture(Optional.empty())),
                mayStay);
    }

    private CompletionStage<GetSignInResponse> signIn(String hash) {
        GetSignInRequest request = GetSignInRequest.newBuilder()
                .setTokenSha256(hash)
                .setBackground(true)
                .build();
        return assigner.brokers().callAsync(SignInServiceGrpc.getGetSignInMethod(), request);
    }

    private static Seal seal(String hash, SignIn signIn) {
        return new Seal(hash, signIn.getSalt().toByteArray());
    }

    private static Throwable refusal(Throwable failure) {
        for (Throwable cause : Throwables.getCausalChain(failure)) {
            if (cause instanceof RelayException) {
                return cause;
            }
            if (cause instanceof CallFailedException) {
                return new RelayException(new Reason.Other(CallFailures.reason(cause)), CallFailures.message(cause));
            }
        }
        return failure;
    }

    private static RelayException badToken() {
        return new RelayException(GatewayReason.BAD_TOKEN, "expected the token of an .rdp file from the portal");
    }
}
