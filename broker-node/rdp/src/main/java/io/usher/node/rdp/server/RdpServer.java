package io.usher.node.rdp.server;

import io.usher.node.telemetry.LogThreshold;
import io.usher.node.telemetry.Logging;
import io.usher.node.tls.ReloadedTls;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Objects;
import javax.net.ssl.KeyManager;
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
        SSLSocketFactory tls = tls(Path.of(arguments[0]));
        Path agent = Path.of(arguments[1]);
        while (true) {
            new ClientConnection(tls, agent).start(new UnixSocket(listener.accept()));
        }
    }

    private static SSLSocketFactory tls(Path folder) throws IOException, GeneralSecurityException {
        KeyManager keys = ReloadedTls.key(folder.resolve(CREDENTIALS + ".crt"), folder.resolve(CREDENTIALS + ".key"));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {keys}, null, null);
        return context.getSocketFactory();
    }
}
