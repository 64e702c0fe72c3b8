package io.usher.node.gateway.directory;

import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.ExtendedResult;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPResult;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10RequestControl;
import com.unboundid.ldap.sdk.extensions.PasswordModifyExtendedRequest;
import com.unboundid.ldap.sdk.extensions.StartTLSExtendedRequest;
import com.unboundid.util.ssl.HostNameSSLSocketVerifier;
import com.unboundid.util.ssl.SSLSocketVerifier;
import io.usher.node.wire.HostNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connection over TLS to one server, with one time limit for all requests. Referrals are not followed. */
final class ServerConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServerConnection.class);
    private static final int LDAP_PORT = 389;
    private static final int LDAPS_PORT = 636;
    private static final Duration CONNECT = Duration.ofSeconds(4);
    private static final int NO_LIMIT = 0;
    private static final String ACTIVE_DIRECTORY = "1.2.840.113556.1.4.800";

    /**
     * How servers answer a wrong password, an unknown or a locked account, and one without a password. 389 Directory
     * Server, FreeIPA and eDirectory are "unwilling to perform" for a disabled account.
     */
    private static final Set<ResultCode> REFUSALS = Set.of(
            ResultCode.INVALID_CREDENTIALS,
            ResultCode.NO_SUCH_OBJECT,
            ResultCode.INVALID_DN_SYNTAX,
            ResultCode.CONSTRAINT_VIOLATION,
            ResultCode.INAPPROPRIATE_AUTHENTICATION,
            ResultCode.UNWILLING_TO_PERFORM);

    private final URI server;
    private final SSLSocketFactory tls;
    private final LDAPConnection connection;

    /** The library has limits for single reads and none for a TLS handshake, so this one closes the socket. */
    private final CompletableFuture<Boolean> isLate = new CompletableFuture<>();

    /** Of the latest attempt to connect. */
    private Socket latest = new Socket();

    private boolean isAborted;

    ServerConnection(URI server, SSLSocketFactory tls, Duration time) {
        this.server = server;
        this.tls = tls;
        LDAPConnectionOptions options = new LDAPConnectionOptions();
        options.setUseSynchronousMode(true);
        options.setSSLSocketVerifier(new NameCheck());
        connection = new LDAPConnection(options);
        var _ = isLate.completeOnTimeout(true, time.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(this::abort);
    }

    void connect() throws LDAPException {
        startTls(openSocket());
    }

    String host() {
        return server.getHost().replaceAll("[\\[\\]]", "");
    }

    private boolean isLdaps() {
        return server.getScheme().equals("ldaps");
    }

    Socket openSocket() throws LDAPException {
        int defaultPort = isLdaps() ? LDAPS_PORT : LDAP_PORT;
        int port = server.getPort() < 0 ? defaultPort : server.getPort();
        try {
            return HostNames.connect(host(), port, CONNECT, this::nextSocket);
        } catch (IOException e) {
            throw new LDAPException(ResultCode.CONNECT_ERROR, e);
        }
    }

    void startTls(Socket socket) throws LDAPException {
        try {
            // The library starts the handshake. A second start would renew the keys, which Samba never answers.
            connection.setSocketFactory(
                    new Connected(isLdaps() ? tls.createSocket(socket, host(), socket.getPort(), true) : socket));
        } catch (IOException e) {
            throw new LDAPException(ResultCode.CONNECT_ERROR, e);
        }
        connection.connect(host(), socket.getInetAddress(), socket.getPort(), NO_LIMIT);
        if (!isLdaps()) {
            ExtendedResult result = connection.processExtendedOperation(new StartTLSExtendedRequest(tls));
            if (!result.getResultCode().equals(ResultCode.SUCCESS)) {
                throw new LDAPException(result);
            }
        }
    }

    private synchronized Socket nextSocket() throws SocketException {
        if (isAborted) {
            throw new SocketException("Socket closed");
        }
        latest = new Socket();
        return latest;
    }

    BindOutcome bind(String name, String password) throws LDAPException, DirectoryException {
        try {
            return BindOutcome.of(connection.bind(
                    new SimpleBindRequest(name, password, new DraftBeheraLDAPPasswordPolicy10RequestControl())));
        } catch (LDAPException e) {
            if (e.getResultCode().equals(ResultCode.UNWILLING_TO_PERFORM)) {
                // It may also be about the server's own settings.
                LOG.info("{} is unwilling to check a password: {}", server, printable("" + e.getDiagnosticMessage()));
            }
            var restriction = Restriction.of(String.valueOf(e.getDiagnosticMessage()));
            if (restriction.isPresent()) {
                throw new DirectoryException(printable(name), restriction.get());
            }
            if (REFUSALS.contains(e.getResultCode())) {
                if (BindOutcome.isLocked(e.toLDAPResult())) {
                    throw new DirectoryException(printable(name), Restriction.LOCKED);
                }
                return BindOutcome.of(e.toLDAPResult());
            }
            throw e;
        }
    }

    /** Changes the password of the account that the connection is bound to (RFC 3062). */
    LDAPResult changeOwnPassword(String password, String newPassword) throws LDAPException {
        return connection.processExtendedOperation(new PasswordModifyExtendedRequest(password, newPassword));
    }

    /** Active Directory takes removing one value and adding another for the user's own change, which needs no right. */
    LDAPResult changePasswordInActiveDirectory(String dn, String password, String newPassword) {
        try {
            return connection.modify(
                    dn,
                    new Modification(ModificationType.DELETE, "unicodePwd", quoted(password)),
                    new Modification(ModificationType.ADD, "unicodePwd", quoted(newPassword)));
        } catch (LDAPException e) {
            return e.toLDAPResult();
        }
    }

    private static byte[] quoted(String password) {
        return ('"' + password + '"').getBytes(StandardCharsets.UTF_16LE);
    }

    private static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}", " ");
    }

    boolean isActiveDirectory() throws LDAPException {
        String capabilities = "supportedCapabilities";
        return search(new SearchRequest("", SearchScope.BASE, Filter.createPresenceFilter("objectClass"), capabilities))
                .stream()
                .anyMatch(root -> root.hasAttributeValue(capabilities, ACTIVE_DIRECTORY));
    }

    /** Returns an entry; empty if there is none that the account may read. */
    Optional<Entry> read(String dn, String... attributes) throws LDAPException {
        try {
            return Optional.ofNullable(connection.getEntry(dn, attributes));
        } catch (LDAPException e) {
            if (e.getResultCode().equals(ResultCode.INSUFFICIENT_ACCESS_RIGHTS)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns the entries below a base. Fails if there are more than {@code max}, or than the server returns. */
    List<SearchResultEntry> search(String base, Filter filter, int max, String... attributes) throws LDAPException {
        SearchRequest request = new SearchRequest(base, SearchScope.SUB, filter, attributes);
        request.setSizeLimit(max);
        return search(request);
    }

    private List<SearchResultEntry> search(SearchRequest request) throws LDAPException {
        return connection.search(request).getSearchEntries();
    }

    /** Whether the time limit has ended the connection. */
    boolean isLate() {
        return isLate.getNow(false);
    }

    /** Aborts the request in progress. May be called from any thread. */
    synchronized void abort() {
        isAborted = true;
        try {
            latest.close();
        } catch (IOException e) {
            LOG.debug("cannot close the connection to {}: {}", server, e.toString());
        }
    }

    @Override
    public void close() {
        connection.close();
        isLate.complete(false);
    }

    /** The library's check of the server's name, with a reason that {@link Directory} passes on to the log. */
    private static final class NameCheck extends SSLSocketVerifier {
        @Override
        public void verifySSLSocket(String host, int port, SSLSocket secured) throws LDAPException {
            try {
                // With wildcards, and without the common name where there are alternative names (RFC 6125).
                new HostNameSSLSocketVerifier(true, false).verifySSLSocket(host, port, secured);
            } catch (LDAPException e) {
                throw new LDAPException(
                        e.getResultCode(),
                        new SSLPeerUnverifiedException("it presented no trusted certificate for " + host
                                + "; use a host name that is in its certificate"));
            }
        }
    }

    /** Hands the library a socket that is connected already. */
    private static final class Connected extends SocketFactory {
        private final Socket socket;

        Connected(Socket socket) {
            this.socket = socket;
        }

        @Override
        public Socket createSocket(String host, int port) {
            return socket;
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            return socket;
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) {
            return socket;
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
            return socket;
        }
    }
}
