package io.usher.node.notice;

import com.google.common.base.Throwables;
import com.google.common.io.ByteStreams;
import com.google.common.net.InetAddresses;
import io.usher.core.model.Identifier;
import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.api.siteconfig.BrokerSections.Step;
import io.usher.node.config.Address;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.MailSection;
import io.usher.node.siteconfig.section.MailSection.Encryption;
import io.usher.node.tls.TrustSource;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Authenticator;
import jakarta.mail.MessagingException;
import jakarta.mail.PasswordAuthentication;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt to send a notification over SMTP, which records its steps. For one thread. */
final class MailDelivery {

    private static final int MAX_BYTES_FROM_SERVER = 256 << 10;
    private static final int MAX_REPLY = 200;
    private static final Pattern STATUS = Pattern.compile("\\d{3}(?:[ -](\\d\\.\\d{1,3}\\.\\d{1,3}))?\\b");
    private static final Set<String> PASSWORDS_MAY_BE_OFF = Set.of("5.7.30", "5.7.139");
    private static final Logger LOG = LoggerFactory.getLogger(MailDelivery.class);

    private final ConfigValues values;
    private final Address server;
    private final Encryption encryption;
    private final Duration timeout;
    private final long deadlineNanos;
    private final List<Step> steps = new ArrayList<>();
    private Stage stage = Stage.CONNECT;

    private enum Stage {
        CONNECT("Connect to the server", "check mail.server and the firewall"),
        GREETING("Read the greeting", "check that mail.encryption suits the port, and that the server supports it"),
        TLS("Start TLS", "check mail.encryption, mail.ca, and the name in the server's certificate"),
        AUTHENTICATE("Authenticate", "check mail.user and mail.password"),
        SEND("Send the message", "check mail.from and mail.to, and whether the server requires mail.user");

        private final String title;
        private final String advice;

        Stage(String title, String advice) {
            this.title = title;
            this.advice = advice;
        }
    }

    /** @param timeout of the whole attempt */
    MailDelivery(ConfigValues values, Duration timeout) {
        this.values = values;
        this.server = values.get(MailSection.SERVER);
        this.encryption = values.get(MailSection.ENCRYPTION);
        this.timeout = timeout;
        this.deadlineNanos = System.nanoTime() + timeout.toNanos();
    }

    List<Step> send(Message message) {
        return run(Optional.of(message));
    }

    /** Takes all steps before the message, and returns the problem, if any. */
    Optional<String> check() {
        List<Step> steps = run(Optional.empty());
        Step last = steps.get(steps.size() - 1);
        return last.problem().map(problem -> "mail: " + last.title() + ": " + problem);
    }

    private List<Step> run(Optional<Message> message) {
        try (Socket socket = connect()) {
            // A read timeout would not stop a server that trickles its answers.
            CompletableFuture.delayedExecutor(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(() -> close(socket));
            converse(socket, message);
            steps.add(Step.passed(stage.title));
        } catch (IOException | MessagingException e) {
            steps.add(Step.failed(stage.title, cause(e) + "; " + stage.advice));
        }
        return List.copyOf(steps);
    }

    private void enter(Stage next) {
        steps.add(Step.passed(stage.title));
        stage = next;
    }

    private Socket connect() throws IOException {
        IOException failure = new UnknownHostException(server.host());
        for (InetAddress address : InetAddress.getAllByName(server.host())) {
            // The library checks the certificate for the address's name, which must not come from a reverse lookup.
            InetAddress named = InetAddress.getByAddress(server.host(), address.getAddress());
            long halfOfRest = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()) / 2;
            Socket socket = new LimitedSocket();
            try {
                socket.connect(new InetSocketAddress(named, server.port()), (int) Math.max(1, halfOfRest));
                return socket;
            } catch (IOException e) {
                close(socket);
                failure = e;
            }
        }
        throw failure;
    }

    private void converse(Socket socket, Optional<Message> message) throws IOException, MessagingException {
        Optional<TrustSource> trust =
                values.find(MailSection.CA).map(pem -> new TrustSource.Inline(MailSection.CA.name(), pem));
        SSLSocketFactory tls = TrustSource.context(trust).getSocketFactory();
        Socket connection = encryption == Encryption.TLS ? handshake(tls, socket) : socket;
        Session session = Session.getInstance(properties(tls, socket.getLocalAddress()), new Account());
        SMTPTransport transport = new ObservedTransport(session);
        enter(Stage.GREETING);
        try {
            transport.connect(connection);
            // The library would go on without.
            if (values.isSet(MailSection.USER) && !transport.supportsExtension("AUTH")) {
                throw new MessagingException("the server offers no authentication");
            }
            if (message.isPresent()) {
                enter(Stage.SEND);
                submit(transport, new NotificationMail(session, values, message.get()));
            }
        } finally {
            close(transport);
        }
    }

    /** One mailbox that no longer exists must not keep a notification from the others. */
    private void submit(SMTPTransport transport, MimeMessage mail) throws MessagingException {
        try {
            transport.sendMessage(mail, mail.getAllRecipients());
        } catch (SendFailedException e) {
            if (e.getValidSentAddresses() == null || e.getValidSentAddresses().length == 0) {
                throw e;
            }
            var refused = new ArrayList<>(List.of(mail.getAllRecipients()));
            refused.removeAll(List.of(e.getValidSentAddresses()));
            steps.add(Step.failed("Check the recipients", "the server refused " + refused + "; check mail.to"));
        }
    }

    private Socket handshake(SSLSocketFactory tls, Socket socket) throws IOException {
        enter(Stage.TLS);
        SSLSocket secured = (SSLSocket) tls.createSocket(socket, server.host(), server.port(), true);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }

    private Properties properties(SSLSocketFactory tls, InetAddress local) {
        String literal = (local instanceof Inet6Address ? "IPv6:" : "") + InetAddresses.toAddrString(local);
        Properties properties = new Properties();
        properties.putAll(Map.of(
                "mail.smtp.localhost",
                "[" + literal + "]",
                "mail.smtp.starttls.required",
                encryption == Encryption.STARTTLS,
                "mail.smtp.ssl.socketFactory",
                tls,
                "mail.smtp.ssl.checkserveridentity",
                true,
                "mail.smtp.auth",
                values.isSet(MailSection.USER),
                "mail.smtp.auth.mechanisms",
                "PLAIN LOGIN",
                "mail.smtp.sendpartial",
                true,
                "mail.smtp.quitwait",
                false));
        return properties;
    }

    private String cause(Exception failure) {
        if (System.nanoTime() - deadlineNanos >= 0) {
            return "no answer within " + timeout.toSeconds() + " s";
        }
        if (failure instanceof AuthenticationFailedException) {
            return refusal(String.valueOf(failure.getMessage()));
        }
        String text =
                Objects.requireNonNullElse(Throwables.getRootCause(failure).getMessage(), "connection failed");
        return Identifier.sanitizeText(text, MAX_REPLY).strip();
    }

    /** Shows only the codes of the reply, which may quote what the server was sent. */
    private static String refusal(String reply) {
        Matcher codes = STATUS.matcher(reply);
        if (!codes.lookingAt()) {
            return "the server refused the account, or supports neither PLAIN nor LOGIN";
        }
        String refused =
                "the server refused the account with status " + codes.group().replace('-', ' ');
        return PASSWORDS_MAY_BE_OFF.contains(String.valueOf(codes.group(1)))
                ? refused + ", as Microsoft 365 also does if it accepts no passwords (then use a relay)"
                : refused;
    }

    /** The outcome of the attempt is settled by then. */
    private static void close(AutoCloseable connection) {
        try {
            connection.close();
        } catch (Exception e) {
            LOG.debug("could not close an SMTP connection", e);
        }
    }

    /** The library would buffer an endless reply. */
    private static final class LimitedSocket extends Socket {

        @Override
        public InputStream getInputStream() throws IOException {
            return ByteStreams.limit(super.getInputStream(), MAX_BYTES_FROM_SERVER);
        }
    }

    private final class Account extends Authenticator {

        @Override
        protected PasswordAuthentication getPasswordAuthentication() {
            return new PasswordAuthentication(values.get(MailSection.USER), values.get(MailSection.PASSWORD));
        }
    }

    /** Notes how far the library has come within its single call to connect. */
    private final class ObservedTransport extends SMTPTransport {

        ObservedTransport(Session session) {
            super(session, null);
        }

        @Override
        protected boolean ehlo(String domain) throws MessagingException {
            boolean isAccepted = super.ehlo(domain);
            if (encryption == Encryption.STARTTLS && stage == Stage.GREETING) {
                enter(Stage.TLS);
            } else if (values.isSet(MailSection.USER)) {
                enter(Stage.AUTHENTICATE);
            }
            return isAccepted;
        }
    }
}
