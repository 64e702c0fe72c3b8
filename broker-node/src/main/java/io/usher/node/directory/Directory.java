package io.usher.node.directory;

import com.google.common.base.Throwables;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import io.usher.node.files.SecretFile;
import io.usher.node.tls.ReloadedTls;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks passwords with a directory. Each check has a connection of its own, so none goes stale or stays bound to a
 * person. Blocks; thread-safe.
 */
public final class Directory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Directory.class);

    /** Time limit of a check on one server. Large forests take seconds to follow nested groups. */
    private static final Duration TIME = Duration.ofSeconds(10);

    private static final int MAX_TYPED = 1_024;

    private final DirectorySettings settings;
    private final SSLSocketFactory tls;
    private final Duration time;
    private final Set<ServerConnection> open = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    /** The server that answered last is asked first, so that a dead one delays a single sign-in. */
    private volatile int first;

    /**
     * Connects to nothing yet, so a gateway starts while its directory is down.
     *
     * @throws IOException when a file of the settings cannot be used
     */
    public Directory(DirectorySettings settings) throws IOException {
        this(settings, TIME);
    }

    Directory(DirectorySettings settings, Duration time) throws IOException {
        this.settings = settings;
        this.time = time;
        if (settings.access() instanceof DirectorySettings.SearchAccount account) {
            SecretFile.read(account.passwordFile());
        }
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            TrustManager[] trust = settings.authorities().isPresent()
                    ? new TrustManager[] {
                        ReloadedTls.trust(settings.authorities().get())
                    }
                    : null;
            context.init(null, trust, null);
            tls = context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot set up TLS for the directory: " + e.getMessage(), e);
        }
    }

    /**
     * Checks a name and a password.
     *
     * @param user as typed: {@code vera}, {@code CORP\vera} or {@code vera@corp.example}
     * @return empty for a wrong name or password, and for an account that is locked or has expired
     * @throws DirectoryException when no server can tell, or the person has more groups than brokers take
     */
    public Optional<Person> check(String user, String password) throws DirectoryException {
        // LDAP takes a bind without a password for an anonymous one, and answers that it succeeded.
        if (!isTypable(password) || !isTypable(user) || withoutDomain(user).isEmpty()) {
            return Optional.empty();
        }
        List<String> failures = new ArrayList<>();
        int start = first;
        for (int i = 0; i < settings.servers().size() && !isClosed; i++) {
            int index = (start + i) % settings.servers().size();
            URI server = settings.servers().get(index);
            try {
                Optional<Person> person = ask(server, user.strip(), password);
                first = index;
                failures.forEach(failure -> LOG.warn("{}; {} answered instead", failure, server));
                return person;
            } catch (LDAPException e) {
                failures.add(server + " failed with " + reason(e));
            }
        }
        throw new DirectoryException(isClosed ? "the gateway is stopping" : String.join("; ", failures));
    }

    /** The name without {@code CORP\} and {@code @corp.example}. Limits on attempts should count this form. */
    public static String withoutDomain(String user) {
        String name = user.substring(user.indexOf('\\') + 1);
        int at = name.lastIndexOf('@');
        return (at < 0 ? name : name.substring(0, at)).strip();
    }

    /** Servers that are written in C end a text at a zero. */
    private static boolean isTypable(String text) {
        return !text.isEmpty() && text.length() <= MAX_TYPED && text.indexOf('\0') < 0;
    }

    private Optional<Person> ask(URI server, String user, String password) throws LDAPException, DirectoryException {
        ServerConnection connection = new ServerConnection(server, tls, time);
        open.add(connection);
        try (connection) {
            connection.connect();
            return new PasswordCheck(settings, connection, user, password).run();
        } catch (LDAPException e) {
            throw connection.isLate() ? new LDAPException(ResultCode.TIMEOUT) : e;
        } finally {
            open.remove(connection);
        }
    }

    /** The library's own messages may quote a search, and people type passwords into the field for the name. */
    private static String reason(LDAPException e) {
        Throwable cause = Throwables.getRootCause(e);
        String detail = cause instanceof LDAPException ? e.getDiagnosticMessage() : cause.getMessage();
        return "'" + e.getResultCode().getName() + "'"
                + (detail == null
                        ? ""
                        : ": " + detail.replaceAll("\\p{Cntrl}", " ").strip());
    }

    /** Ends the checks that are under way. */
    @Override
    public void close() {
        isClosed = true;
        open.forEach(ServerConnection::abort);
    }
}
