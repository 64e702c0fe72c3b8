package io.usher.node.gateway.portal.rdp;

import com.google.common.hash.Hashing;
import io.usher.node.config.Address;
import io.usher.node.gateway.HostFailover;
import io.usher.node.nla.HostHandshake;
import io.usher.node.nla.WindowsDomain;
import io.usher.node.rdp.FirstPacket;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.wire.HostNames;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.HostIdentity;
import io.usher.proto.v1.ReportHostIdentityResponse.Verdict;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Connects to session hosts: sends the ticket to the RDP listener, starts TLS with a pinned certificate, and performs
 * NLA if the host chooses it.
 */
public final class HostConnector {

    /** A host that has not acknowledged data for this long is gone; the kernel alone would try for 15 minutes. */
    private static final int UNACKNOWLEDGED_MILLIS = 60_000;
    /** The agent's RDP listener waits for its own decision and for xrdp, and admits clients in turn. */
    private static final int ANSWER_SECONDS = 25;
    /** A TCP proxy accepts a connection first, and closes it within this time if nothing listens behind it. */
    private static final int PROBE_MILLIS = 1_000;

    private static final int CONFIRM_BYTES = 19;
    private static final int NEGOTIATION = 11;
    private static final int NEGOTIATED = 2;
    private static final int SELECTED_PROTOCOL = 15;
    static final int TLS = 1;
    private static final int NLA = 2;

    private final Vertx vertx;
    private final NetClient client;
    private final HostAuthenticator authenticator;

    /**
     * A connection on which the next byte is the first one of the browser.
     *
     * @param answer the response for the browser
     */
    record Connected(NetSocket socket, Buffer answer, ConnectionSequence sequence) {}

    private record HostCertificate(Buffer encoded, PublicKey key) {}

    /** Creates a connector for the users of a Windows domain. */
    public HostConnector(Vertx vertx, Supplier<CompletionStage<WindowsDomain>> domain) {
        this.authenticator = new HostAuthenticator(vertx, domain);
        this.vertx = vertx;
        // Session hosts use self-signed certificates, so CA and host name checks are useless. The certificate is
        // verified after the handshake, before any data is sent.
        this.client = vertx.createNetClient(new NetClientOptions()
                .setConnectTimeout(HostFailover.CONNECT_MILLIS)
                .setTcpUserTimeout(UNACKNOWLEDGED_MILLIS)
                .setTrustAll(true)
                .setHostnameVerificationAlgorithm(""));
    }

    Future<Connected> connect(Destination destination) {
        return open(destination.addresses())
                .compose(socket -> negotiate(socket, destination)
                        .compose(confirm -> startTls(socket, confirm).map(confirm))
                        .timeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                        .compose(confirm -> verifyAndLogOn(socket, confirm, destination))
                        .onFailure(cause -> socket.close()))
                .recover(cause -> Future.failedFuture(
                        cause instanceof RelayException
                                ? cause
                                : new RelayException(
                                        GatewayReason.HOST_UNREACHABLE,
                                        destination.addresses() + ": " + Sockets.errorMessage(cause),
                                        cause)));
    }

    /** Returns whether a connection to one of the addresses opens and stays open. Sends nothing. */
    public Future<Boolean> isListening(List<Address> addresses) {
        return open(addresses)
                .compose(socket -> {
                    Promise<Boolean> staysOpen = Promise.promise();
                    socket.exceptionHandler(staysOpen::tryFail);
                    socket.closeHandler(closed -> staysOpen.tryComplete(false));
                    vertx.setTimer(PROBE_MILLIS, timer -> staysOpen.tryComplete(true));
                    return staysOpen.future().andThen(known -> socket.close());
                })
                .otherwise(false);
    }

    private Future<NetSocket> open(List<Address> addresses) {
        return first(addresses, this::open);
    }

    private Future<NetSocket> open(Address address) {
        return Future.fromCompletionStage(
                        HostNames.resolveLater(InetSocketAddress.createUnresolved(address.host(), address.port())),
                        vertx.getOrCreateContext())
                .compose(found -> found.isEmpty()
                        ? Future.failedFuture(new UnknownHostException("cannot resolve " + address.host()))
                        : first(found, one -> client.connect(SocketAddress.inetSocketAddress(one))));
    }

    /** Returns the connection to the first place that accepts one. */
    private static <T> Future<NetSocket> first(List<T> places, Function<T, Future<NetSocket>> connect) {
        Future<NetSocket> first = connect.apply(places.get(0));
        return places.size() == 1 ? first : first.recover(cause -> first(places.subList(1, places.size()), connect));
    }

    /** Returns the host's X.224 connection confirm. */
    private static Future<Buffer> negotiate(NetSocket socket, Destination destination) {
        boolean offersNla = destination.nla().isPresent();
        Promise<Buffer> confirmed = Promise.promise();
        Buffer confirm = Buffer.buffer();
        socket.exceptionHandler(confirmed::tryFail);
        socket.closeHandler(closed -> confirmed.tryFail("the agent closed the connection; see the agent log"));
        socket.handler(bytes -> {
            if (confirmed.future().isComplete() || confirm.appendBuffer(bytes).length() < NEGOTIATION) {
                return;
            }
            boolean hasNegotiation = confirm.getUnsignedShort(2) == CONFIRM_BYTES;
            if (hasNegotiation && confirm.length() < CONFIRM_BYTES) {
                return;
            }
            if (hasNegotiation
                    && confirm.getByte(NEGOTIATION) == NEGOTIATED
                    && (confirm.getIntLE(SELECTED_PROTOCOL) == TLS || (offersNla && isNla(confirm)))) {
                confirmed.tryComplete(confirm);
            } else {
                confirmed.tryFail(new RelayException(
                        GatewayReason.HOST_NEEDS_CLIENT, "the host accepts none of the offered protocols"));
            }
        });
        String ticket = destination.ticket();
        socket.write(Buffer.buffer(offersNla ? FirstPacket.offeringTlsAndNla(ticket) : FirstPacket.offeringTls(ticket)))
                .onFailure(confirmed::tryFail);
        return confirmed.future();
    }

    private static boolean isNla(Buffer confirm) {
        return confirm.getIntLE(SELECTED_PROTOCOL) == NLA;
    }

    /** CredSSP forbids resumed TLS sessions. A trust manager of its own gets a connection its own session cache. */
    private static Future<Void> startTls(NetSocket socket, Buffer confirm) {
        return isNla(confirm)
                ? socket.upgradeToSsl(new ClientSSLOptions()
                        .setHostnameVerificationAlgorithm("")
                        .setTrustOptions(TrustOptions.wrap(HostHandshake.anyCertificate())))
                : socket.upgradeToSsl();
    }

    private Future<Connected> verifyAndLogOn(NetSocket socket, Buffer confirm, Destination destination) {
        HostCertificate certificate = certificate(socket);
        HostIdentity presented = HostIdentity.newBuilder()
                .setCertificateSha256(Hashing.sha256()
                        .hashBytes(certificate.encoded().getBytes())
                        .toString())
                .setNla(isNla(confirm))
                .build();
        HostVerifier verifier = destination.verifier();
        Promise<Verdict> verified = Promise.promise();
        socket.closeHandler(closed -> verified.tryFail("the host closed the connection"));
        verifier.verify(presented).onSuccess(verified::tryComplete).onFailure(verified::tryFail);
        return verified.future().compose(verdict -> {
            boolean isTrusted = verdict == Verdict.VERDICT_TRUSTED;
            if (!isTrusted && !(verdict == Verdict.VERDICT_KERBEROS_ONLY && presented.getNla())) {
                throw new RelayException(
                        GatewayReason.HOST_CERTIFICATE,
                        "the host behind " + socket.remoteAddress() + " is not trusted: certificate SHA-256 "
                                + presented.getCertificateSha256()
                                + (presented.getNla() ? ", with NLA" : ", without NLA"));
            }
            var peer = new HostAuthenticator.Peer(
                    certificate.key(), isTrusted, () -> verifier.provenByKerberos(presented));
            return logOn(socket, confirm, destination, certificate.encoded(), peer);
        });
    }

    private Future<Connected> logOn(
            NetSocket socket,
            Buffer confirm,
            Destination destination,
            Buffer certificate,
            HostAuthenticator.Peer peer) {
        // The browser's client has offered only TLS.
        byte[] forBrowser = confirm.copy().setIntLE(SELECTED_PROTOCOL, TLS).getBytes();
        Buffer answer = Buffer.buffer(CleanPath.connected(forBrowser, certificate.getBytes()));
        LogonData logon = destination.logon();
        if (!isNla(confirm)) {
            // xrdp would show its logon window. A shared screen has no account.
            if (logon.password().isEmpty() && !logon.account().isEmpty()) {
                throw new RelayException(
                        GatewayReason.HOST_PASSWORD_NEEDED, "the sign-in has no password for this host");
            }
            return Future.succeededFuture(new Connected(socket, answer, new ConnectionSequence(logon, TLS)));
        }
        NlaLogon nla = destination.nla().orElseThrow();
        return authenticator
                .authenticate(socket, peer, logon.account(), nla)
                .map(account ->
                        new Connected(socket, answer, new ConnectionSequence(logon.as(account, nla.password()), NLA)));
    }

    private static HostCertificate certificate(NetSocket socket) {
        try {
            Certificate certificate = socket.peerCertificates().get(0);
            return new HostCertificate(Buffer.buffer(certificate.getEncoded()), certificate.getPublicKey());
        } catch (SSLPeerUnverifiedException | CertificateEncodingException e) {
            throw new RelayException(
                    GatewayReason.HOST_CERTIFICATE, "the host presented no certificate: " + e.getMessage());
        }
    }
}
