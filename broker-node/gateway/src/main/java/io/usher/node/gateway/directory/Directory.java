package io.usher.node.gateway.directory;

import com.google.common.base.Throwables;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.node.tls.TrustSource;
import io.usher.node.wire.Sockets;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.net.ssl.SSLSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks passwords with a directory. Each check has a connection of its own, so none goes stale or stays bound to a
 * person. Blocks; thread-safe.
 */
public final class Directory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Directory.class);

    /** Time limit of a check on one server. Large forests take seconds to follow nested groups. */
    static final Duration TIME = Duration.ofSeconds(10);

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
            account.password().read();
        }
        tls = TrustSource.context(settings.authorities()).getSocketFactory();
    }

    /**
     * Checks a name and a password.
     *
     * @param user as typed: {@code vera}, {@code CORP\vera} or {@code vera@corp.example}
     * @param newPassword replaces the password if that is right and has expired; empty for none
     * @param found gets the account's own name before its password is tried, if the directory tells it
     * @return empty for a wrong name or password, and for a locked account unless the server tells the two apart
     * @throws ExpiredPasswordException if the password is right, but has to be changed
     * @throws DirectoryException if no server responds, the account is restricted, or it has too many groups
     */
    public Optional<Person> check(String user, String password, String newPassword, Consumer<String> found)
            throws DirectoryException, ExpiredPasswordException {
        // LDAP treats a bind with an empty password as an anonymous bind, which succeeds.
        if (!isTypable(password) || !isTypable(user) || withoutDomain(user).isEmpty()) {
            return Optional.empty();
        }
        return ask(server -> new PasswordCheck(settings, server, user.strip()).run(password, newPassword, found));
    }

    /** The same without a new password, and without the name of an account whose password is wrong. */
    public Optional<Person> check(String user, String password) throws DirectoryException, ExpiredPasswordException {
        return check(user, password, "", account -> {});
    }

    /**
     * Checks that a person who has signed in still may. A search account looks the person up; without one the password
     * is tried again.
     *
     * @param user as typed at the sign-in
     * @return empty if the account is gone, disabled or expired
     * @throws DirectoryException as {@link #check}
     */
    public Optional<Person> checkAgain(String user, String password) throws DirectoryException {
        try {
            return hasSearchAccount()
                    ? ask(server -> new PasswordCheck(settings, server, user.strip()).lookUp())
                    : check(user, password);
        } catch (ExpiredPasswordException e) {
            // Signing in again leads to the change.
            return Optional.empty();
        } catch (DirectoryException e) {
            if (e.restriction().isPresent()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public DirectorySettings settings() {
        return settings;
    }

    /** Whether {@link #checkAgain} works without the user's password. */
    public boolean hasSearchAccount() {
        return settings.access() instanceof DirectorySettings.SearchAccount;
    }

    /** Connects to each server as a sign-in would, and returns what fails. Binds only as the search account. */
    public List<Condition> problems() {
        List<String> failures = new ArrayList<>();
        for (URI server : settings.servers()) {
            try {
                ask(server, connection -> {
                    new PasswordCheck(settings, connection, "").bindSearchAccount();
                    return Optional.empty();
                });
            } catch (LDAPException e) {
                failures.add(server + " fails with " + reason(e));
            } catch (DirectoryException | ExpiredPasswordException e) {
                // The other servers would say the same, and each wrong password counts towards a lockout.
                return List.of(
                        ConditionType.DIRECTORY_ACCOUNT_REJECTED.of(new Problem(String.valueOf(e.getMessage()), "")));
            }
        }
        String remedy = "check the server, and run 'usher site config test sign-in.directory'";
        if (failures.size() == settings.servers().size()) {
            String cause = "the directory is unavailable, so its users cannot sign in: " + String.join(", ", failures);
            return List.of(ConditionType.DIRECTORY_UNAVAILABLE.of(new Problem(cause, remedy)));
        }
        return ConditionType.DIRECTORY_SERVER_DOWN.ofEach(failures.stream()
                .map(cause -> new Problem("the directory server " + cause, remedy))
                .toList());
    }

    /** What is asked of one server. */
    private interface Question {
        Optional<Person> ask(ServerConnection server)
                throws LDAPException, DirectoryException, ExpiredPasswordException;
    }

    private Optional<Person> ask(Question question) throws DirectoryException, ExpiredPasswordException {
        List<String> failures = new ArrayList<>();
        int start = first;
        for (int i = 0; i < settings.servers().size() && !isClosed; i++) {
            int index = (start + i) % settings.servers().size();
            URI server = settings.servers().get(index);
            try {
                Optional<Person> person = ask(server, question);
                first = index;
                failures.forEach(failure -> LOG.warn("{}; {} answered instead", failure, server));
                return person;
            } catch (LDAPException e) {
                failures.add(server + " failed with " + reason(e));
            }
        }
        throw new DirectoryException(isClosed ? "the gateway is stopping" : String.join("; ", failures));
    }

    /** The name without {@code CORP\} and {@code @corp.example}. */
    static String withoutDomain(String user) {
        String name = user.substring(user.indexOf('\\') + 1);
        int at = name.lastIndexOf('@');
        return (at < 0 ? name : name.substring(0, at)).strip();
    }

    /** Servers written in C truncate a string at a NUL character. */
    private static boolean isTypable(String text) {
        return !text.isEmpty() && text.length() <= MAX_TYPED && text.indexOf('\0') < 0;
    }

    private Optional<Person> ask(URI server, Question question)
            throws LDAPException, DirectoryException, ExpiredPasswordException {
        ServerConnection connection = new ServerConnection(server, tls, time);
        open.add(connection);
        try (connection) {
            connection.connect();
            return question.ask(connection);
        } catch (LDAPException e) {
            throw connection.isLate() ? new LDAPException(ResultCode.TIMEOUT) : e;
        } finally {
            open.remove(connection);
        }
    }

    /** The library's own messages may quote a search, and people type passwords into the field for the name. */
    static String reason(LDAPException e) {
        Throwable cause = Throwables.getRootCause(e);
        String detail = cause instanceof LDAPException ? e.getDiagnosticMessage() : Sockets.errorMessage(cause);
        return "'" + e.getResultCode().getName() + "'"
                + (detail == null
                        ? ""
                        : ": " + detail.replaceAll("\\p{Cntrl}", " ").strip());
    }

    /** Aborts the checks in progress. */
    @Override
    public void close() {
        isClosed = true;
        open.forEach(ServerConnection::abort);
    }
}
