package io.usher.node.gateway.portal.rdp;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.ByteString;
import io.usher.node.nla.CredSsp;
import io.usher.node.nla.NlaClient;
import io.usher.node.nla.NlaException;
import io.usher.node.nla.WindowsAccount;
import io.usher.node.nla.WindowsDomain;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.wire.Sockets;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.security.PublicKey;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs NLA on behalf of browsers. A password that was refused is not sent again, whatever reloads, reconnects and
 * other tabs ask for, so that no account is locked. Thread-safe.
 */
final class HostAuthenticator {

    private static final Logger LOG = LoggerFactory.getLogger(HostAuthenticator.class);

    private static final long ANSWER_MILLIS = 25_000;
    private static final int REMEMBERED_PASSWORDS = 50_000;

    /** A KDC that hangs must leave the other worker threads to sign-ins. */
    private static final int KERBEROS_THREADS = 16;

    private final Vertx vertx;
    private final Supplier<CompletionStage<WindowsDomain>> domain;
    private final WorkerExecutor kerberos;
    private volatile NlaClient latest = new NlaClient(WindowsDomain.NONE);

    /** Whether the latest attempt with a password ends in its refusal, by {@link NlaLogon#entry}. */
    private final Cache<String, CompletableFuture<Boolean>> refusals =
            CacheBuilder.newBuilder().maximumSize(REMEMBERED_PASSWORDS).build();

    /**
     * The other end of a TLS connection.
     *
     * @param isTrusted whether its certificate is trusted; if not, it gets only a Kerberos ticket until it has proved
     *     its name
     * @param onProven runs when Kerberos has proved that the key is the host's
     */
    record Peer(PublicKey key, boolean isTrusted, Runnable onProven) {}

    HostAuthenticator(Vertx vertx, Supplier<CompletionStage<WindowsDomain>> domain) {
        this.vertx = vertx;
        this.domain = domain;
        this.kerberos = vertx.createSharedWorkerExecutor("kerberos", KERBEROS_THREADS);
    }

    /** Returns the account that the host has accepted, or fails with a {@link RelayException}. */
    Future<WindowsAccount> authenticate(NetSocket socket, Peer peer, String user, NlaLogon logon) {
        if (logon.password().isEmpty()) {
            return Future.failedFuture(new RelayException(
                    GatewayReason.WINDOWS_PASSWORD_NEEDED, "the host requires NLA, and so a password"));
        }
        return Future.fromCompletionStage(domain.get(), vertx.getOrCreateContext())
                .compose(present -> attempt(clientFor(present), socket, peer, user, logon));
    }

    private synchronized NlaClient clientFor(WindowsDomain present) {
        if (!latest.domain().equals(present)) {
            latest = new NlaClient(present);
            // A wrong domain may have been the reason.
            refusals.invalidateAll();
        }
        return latest;
    }

    private Future<WindowsAccount> attempt(NlaClient client, NetSocket socket, Peer peer, String user, NlaLogon logon) {
        WindowsAccount account = client.account(logon.account().orElse(user));
        CompletableFuture<Boolean> isRefused = new CompletableFuture<>();
        // Each attempt waits for the one before it.
        CompletableFuture<Boolean> wasRefused = Objects.requireNonNullElseGet(
                refusals.asMap().put(logon.entry(), isRefused), () -> CompletableFuture.completedFuture(false));
        return Future.fromCompletionStage(wasRefused, vertx.getOrCreateContext())
                .compose(refused -> refused
                        ? Future.failedFuture(
                                new NlaException(NlaException.Kind.WRONG_PASSWORD, "this password was refused before"))
                        : kerberos.executeBlocking(
                                () -> client.prepare(account, logon.password(), logon.host(), peer.key()), false))
                .compose(exchange -> runWith(peer, exchange, socket, account, logon))
                .map(account)
                .andThen(result -> isRefused.complete(result.cause() instanceof NlaException known
                        && known.kind() == NlaException.Kind.WRONG_PASSWORD))
                .recover(cause ->
                        Future.failedFuture(cause instanceof NlaException known ? forPage(known, account) : cause));
    }

    private Future<Void> runWith(
            Peer peer, CredSsp exchange, NetSocket socket, WindowsAccount account, NlaLogon logon) {
        if (!latest.provesHost(exchange)) {
            return peer.isTrusted()
                    ? run(exchange, socket, account, logon)
                    : unproven(logon, "account='" + account + "' would use " + exchange.mechanism());
        }
        // What an unverified peer says about the account must neither reach the user nor count as a refusal.
        return run(exchange, socket, account, logon)
                .onSuccess(done -> peer.onProven().run())
                .recover(cause ->
                        peer.isTrusted() ? Future.failedFuture(cause) : unproven(logon, Sockets.errorMessage(cause)));
    }

    private static Future<Void> unproven(NlaLogon logon, String why) {
        return Future.failedFuture(new RelayException(
                GatewayReason.HOST_CERTIFICATE,
                "Kerberos in windows.domain did not prove the new certificate of " + logon.host() + ": " + why));
    }

    private Future<Void> run(CredSsp exchange, NetSocket socket, WindowsAccount account, NlaLogon logon) {
        LOG.info("authenticating account='{}' at host={} with {}", account, logon.host(), exchange.mechanism());
        Promise<Void> done = Promise.promise();
        long timer = vertx.setTimer(
                ANSWER_MILLIS, late -> done.tryFail(exchange.interrupted("the host did not answer in time")));
        socket.exceptionHandler(cause -> done.tryFail(exchange.interrupted(Sockets.errorMessage(cause))));
        socket.closeHandler(closed -> done.tryFail(exchange.interrupted("the host closed the connection")));
        socket.handler(bytes -> {
            try {
                socket.write(buffer(exchange.receive(ByteString.copyFrom(bytes.getBytes()))));
                if (exchange.isAuthenticated()) {
                    socket.write(buffer(exchange.credentials(account, logon.password())));
                    done.tryComplete();
                }
            } catch (NlaException e) {
                done.tryFail(new NlaException(e.kind(), e.getMessage() + ", using " + exchange.mechanism()));
            }
        });
        socket.write(buffer(exchange.start()))
                .onFailure(cause -> done.tryFail(exchange.interrupted(Sockets.errorMessage(cause))));
        return done.future().andThen(result -> {
            vertx.cancelTimer(timer);
            socket.handler(null);
        });
    }

    private static Buffer buffer(ByteString bytes) {
        return Buffer.buffer(bytes.toByteArray());
    }

    /** The page tries none of these again by itself. */
    private static RelayException forPage(NlaException failure, WindowsAccount account) {
        String message = "account='" + account + "': " + failure.getMessage();
        return switch (failure.kind()) {
            case WRONG_PASSWORD -> new RelayException(GatewayReason.WINDOWS_PASSWORD_REFUSED, message);
            case PASSWORD_EXPIRED -> new RelayException(GatewayReason.WINDOWS_PASSWORD_EXPIRED, message);
            case ACCOUNT_LOCKED -> new RelayException(GatewayReason.ACCOUNT_LOCKED, message);
            case LOGON_DENIED -> new RelayException(GatewayReason.WINDOWS_LOGON_DENIED, message);
            case ACCOUNT_RESTRICTED -> new RelayException(GatewayReason.WINDOWS_ACCOUNT_RESTRICTED, message);
            case WORKSTATION_DENIED -> new RelayException(GatewayReason.WINDOWS_WORKSTATION_DENIED, message);
            case NTLM_BLOCKED -> new RelayException(GatewayReason.WINDOWS_NTLM_BLOCKED, message);
            case OUTDATED_HOST -> new RelayException(GatewayReason.HOST_NEEDS_CLIENT, message);
            case FAILED -> new RelayException(GatewayReason.NLA_FAILED, message);
        };
    }
}
