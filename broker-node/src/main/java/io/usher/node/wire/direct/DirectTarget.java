package io.usher.node.wire.direct;

import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/**
 * A server, and how a connection to it is secured.
 *
 * @param file its Unix socket; if present, host and port do not count
 * @param tls given as key managers and trust managers, not as files
 */
public record DirectTarget(String host, int port, Optional<Path> file, Optional<TlsChannelCredentials> tls) {

    String authority() {
        return file.isPresent() ? "localhost" : (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /** Makes the handshake, which compares the name of the server with its certificate. */
    Socket secured(Socket plain) throws IOException, GeneralSecurityException {
        List<KeyManager> keys = tls.orElseThrow().getKeyManagers();
        List<TrustManager> trust = tls.orElseThrow().getTrustManagers();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                keys == null ? null : keys.toArray(new KeyManager[0]),
                trust == null ? null : trust.toArray(new TrustManager[0]),
                null);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        if (!"h2".equals(socket.getApplicationProtocol())) {
            throw new IOException("the server does not offer HTTP/2");
        }
        return socket;
    }
}
