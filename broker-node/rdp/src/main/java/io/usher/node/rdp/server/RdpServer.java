package io.usher.node.rdp.server;

import io.usher.node.pki.Credentials;
import io.usher.node.pki.PemFiles;
import io.usher.node.telemetry.LogThreshold;
import io.usher.node.telemetry.Logging;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Objects;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/** The program of usher-rdp.service. Only the agent reaches its socket, and limits its clients. */
public final class RdpServer {
    /** The name of its certificate and key, without their endings. */
    public static final String CREDENTIALS = "rdp";

    private RdpServer() {}

    /** Takes the folder of its certificate and the agent's socket. Standard input is the socket that it listens at. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        Logging.start(LogThreshold.INFO);
        ServerSocketChannel listener = (ServerSocketChannel)
                Objects.requireNonNull(System.inheritedChannel(), "only usher-rdp.socket starts this program");
        serve(listener, PemFiles.read(Path.of(arguments[0]), CREDENTIALS), Path.of(arguments[1]));
    }

    /** Runs until the listener is closed. */
    static void serve(ServerSocketChannel listener, Credentials credentials, Path agent)
            throws IOException, GeneralSecurityException {
        SSLSocketFactory tls = tls(credentials);
        while (true) {
            new ClientConnection(tls, agent).start(new UnixSocket(listener.accept()));
        }
    }

    private static SSLSocketFactory tls(Credentials credentials) throws IOException, GeneralSecurityException {
        char[] none = {};
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, none);
        store.setKeyEntry(CREDENTIALS, credentials.key(), none, new Certificate[] {credentials.certificate()});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, none);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context.getSocketFactory();
    }
}
