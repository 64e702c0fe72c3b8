package io.usher.node.peer;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.usher.node.replication.PeerTlsFiles;
import io.usher.node.tls.ConnectionWatch;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.tls.ReloadedTrust;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;

/**
 * Mutual TLS between brokers, or plain text on loopback.
 *
 * @param <C> those of a server or of a client
 * @param credentials of this broker
 * @param watch tells what has changed since a connection was made
 */
record PeerCredentials<C>(C credentials, ConnectionWatch watch) {

    /** Whether a certificate was revoked after the connection had been made with it. */
    Predicate<SSLSession> isRevoked() {
        return watch::isRevoked;
    }

    private static <C> PeerCredentials<C> none(C credentials) {
        return new PeerCredentials<>(credentials, ConnectionWatch.NONE);
    }

    static PeerCredentials<ServerCredentials> server(Optional<PeerTlsFiles> tls) throws IOException {
        if (tls.isEmpty()) {
            return none(InsecureServerCredentials.create());
        }
        PeerTlsFiles files = tls.get();
        ReloadedTrust trust = ReloadedTls.trust(files.trusted());
        return new PeerCredentials<>(
                TlsServerCredentials.newBuilder()
                        .keyManager(ReloadedTls.key(files.certificateChain(), files.privateKey()))
                        .trustManager(trust)
                        .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                        .build(),
                trust);
    }

    static PeerCredentials<ChannelCredentials> client(Optional<PeerTlsFiles> tls) throws IOException {
        if (tls.isEmpty()) {
            return none(InsecureChannelCredentials.create());
        }
        PeerTlsFiles files = tls.get();
        ReloadedTrust trust = ReloadedTls.trust(files.trusted());
        return new PeerCredentials<>(
                TlsChannelCredentials.newBuilder()
                        .keyManager(ReloadedTls.key(files.certificateChain(), files.privateKey(), trust))
                        .trustManager(trust)
                        .build(),
                trust);
    }
}
