package io.usher.node.agent.logon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.usher.node.agent.session.ServerVerifier;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.PemFiles;
import io.usher.node.process.BootClock;
import io.usher.node.process.DaemonThreads;
import io.usher.node.testing.SelfSigned;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.slf4j.LoggerFactory;

/** An RDP server that goes as far as the TLS handshake. */
public final class TlsSessionHost implements AutoCloseable {

    private static final byte[] CONFIRM = {3, 0, 0, 19, 14, (byte) 0xD0, 0, 0, 0, 0, 0, 2, 0, 8, 0, 1, 0, 0, 0};
    private static final byte[] WITHOUT_TLS = {3, 0, 0, 11, 6, (byte) 0xD0, 0, 0, 0, 0, 0};

    final AtomicInteger connections = new AtomicInteger();

    private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final Thread server = DaemonThreads.named("tls-session-host").newThread(this::serve);
    private volatile Optional<SSLContext> tls = Optional.empty();

    /** Starts one that speaks no TLS yet. */
    public TlsSessionHost() throws IOException {
        server.start();
    }

    /** Shows a new certificate from now on, and returns its SHA-256. */
    public byte[] renew(Path folder, String name) throws IOException, GeneralSecurityException {
        SelfSigned.create(folder, name);
        Credentials own = PemFiles.read(folder, name);
        char[] password = "for-tests".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(name, own.key(), password, new Certificate[] {own.certificate()});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        tls = Optional.of(context);
        return MessageDigest.getInstance("SHA-256")
                .digest(store.getCertificate(name).getEncoded());
    }

    /** Returns what an agent knows of its certificate. */
    public SessionHostCertificate certificate(BootClock clock) {
        return certificate(clock, ServerVerifier.NONE);
    }

    SessionHostCertificate certificate(BootClock clock, ServerVerifier verifier) {
        return new SessionHostCertificate(
                listener.getInetAddress().getHostAddress(), listener.getLocalPort(), clock, verifier);
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                connections.incrementAndGet();
                client.getInputStream().readNBytes(CONFIRM.length);
                client.getOutputStream().write(tls.isPresent() ? CONFIRM : WITHOUT_TLS);
                if (tls.isPresent()) {
                    SSLSocket secured = (SSLSocket) tls.get().getSocketFactory().createSocket(client, null, true);
                    assertThat(secured.getInputStream().read())
                            .as("the agent sends no data")
                            .isEqualTo(-1);
                }
            } catch (IOException e) {
                LoggerFactory.getLogger(TlsSessionHost.class).debug("a connection or the listener was closed", e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        // The kernel takes connections for as long as a thread is still inside accept.
        Uninterruptibles.joinUninterruptibly(server);
    }
}
