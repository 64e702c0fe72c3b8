package io.usher.node.notice;

import io.grpc.util.AdvancedTlsX509KeyManager;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.siteconfig.section.MailSection.Encryption;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.slf4j.LoggerFactory;

/** A mail server on loopback with one account. It refuses recipients whose address begins with "gone". */
final class SmtpServer implements Closeable {

    static final String USER = "usher";
    /** An account that is refused as by Microsoft 365. */
    static final String WITHOUT_PASSWORDS = "modern";

    static final String PASSWORD = "s3cret pässword";

    private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final List<String> commands = new CopyOnWriteArrayList<>();
    private final List<String> mails = new CopyOnWriteArrayList<>();
    private final Encryption encryption;
    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final String authority;

    /** @param name what its certificate is for */
    SmtpServer(Encryption encryption, String name) throws IOException, GeneralSecurityException {
        this.encryption = encryption;
        Authority ca = Authority.create("Mail CA", Instant.now(), Duration.ofDays(1));
        Credentials own =
                ca.issue(new Holder(name, List.of(), List.of(name)), Purpose.SERVER, Instant.now(), Duration.ofDays(1));
        AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();
        keys.updateIdentityCredentials(new X509Certificate[] {own.certificate()}, own.key());
        tls.init(new KeyManager[] {keys}, null, null);
        authority = PemFiles.text(ca.credentials().certificate());
        new Thread(this::accept, "smtp-server").start();
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** Its CA as PEM. */
    String authority() {
        return authority;
    }

    SSLContext tls() {
        return tls;
    }

    /** The first word of each command that it has read. */
    List<String> commands() {
        return List.copyOf(commands);
    }

    /** The messages that it has accepted, with their headers. */
    List<String> mails() {
        return List.copyOf(mails);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                Socket connection = encryption == Encryption.TLS ? secure(socket) : socket;
                reply(connection, "220 ready");
                serve(connection);
            } catch (IOException e) {
                LoggerFactory.getLogger(SmtpServer.class).debug("a client gave up, or the server was closed", e);
            }
        }
    }

    private Socket secure(Socket socket) throws IOException {
        return tls.getSocketFactory().createSocket(socket, InputStream.nullInputStream(), true);
    }

    private void serve(Socket socket) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        boolean maySend = encryption == Encryption.NONE;
        boolean offersTls = encryption == Encryption.STARTTLS && !(socket instanceof SSLSocket);
        for (String line = in.readLine(); line != null && !line.equals("QUIT"); line = in.readLine()) {
            List<String> words = List.of(line.split(" ", -1));
            commands.add(words.get(0));
            switch (words.get(0)) {
                case "EHLO" -> reply(socket, "250-hi\r\n" + (offersTls ? "250-STARTTLS\r\n" : "") + "250 AUTH PLAIN");
                case "STARTTLS" -> {
                    reply(socket, "220 go ahead");
                    serve(secure(socket));
                    return;
                }
                case "AUTH" -> {
                    String given = new String(Base64.getDecoder().decode(words.get(2)), StandardCharsets.UTF_8);
                    maySend = given.endsWith("\0" + USER + "\0" + PASSWORD);
                    reply(
                            socket,
                            maySend
                                    ? "235 welcome"
                                    : (given.contains(WITHOUT_PASSWORDS)
                                                    ? "535 5.7.139 basic authentication is disabled: "
                                                    : "535 wrong: ")
                                            + given);
                }
                case "MAIL" -> reply(socket, maySend ? "250 ok" : "530 authentication required");
                case "RCPT" -> reply(socket, line.contains("<gone") ? "550 no such user" : "250 ok");
                case "DATA" -> {
                    reply(socket, "354 go ahead");
                    mails.add(in.lines().takeWhile(text -> !text.equals(".")).collect(Collectors.joining("\n")));
                    reply(socket, "250 queued");
                }
                default -> reply(socket, "250 ok");
            }
        }
    }

    private static void reply(Socket socket, String text) throws IOException {
        socket.getOutputStream().write((text + "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
