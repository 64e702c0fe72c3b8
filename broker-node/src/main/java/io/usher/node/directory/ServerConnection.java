package io.usher.node.directory;

import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.extensions.StartTLSExtendedRequest;
import com.unboundid.util.ssl.HostNameSSLSocketVerifier;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocketFactory;

/** A connection over TLS to one server, with one time limit for all requests. Referrals are not followed. */
final class ServerConnection implements AutoCloseable {
    private static final int LDAP_PORT = 389;
    private static final int LDAPS_PORT = 636;
    private static final int CONNECT_MILLIS = 4_000;
    private static final String ACTIVE_DIRECTORY = "1.2.840.113556.1.4.800";

    /** How servers answer a wrong password, an unknown or a locked account, and one without a password. */
    private static final Set<ResultCode> REFUSALS = Set.of(
            ResultCode.INVALID_CREDENTIALS,
            ResultCode.NO_SUCH_OBJECT,
            ResultCode.INVALID_DN_SYNTAX,
            ResultCode.CONSTRAINT_VIOLATION,
            ResultCode.INAPPROPRIATE_AUTHENTICATION);

    private final URI server;
    private final SSLSocketFactory tls;
    private final long deadlineNanos;
    private final LDAPConnection connection;

    ServerConnection(URI server, SSLSocketFactory tls, Duration time) {
        this.server = server;
        this.tls = tls;
        deadlineNanos = System.nanoTime() + time.toNanos();
        LDAPConnectionOptions options = new LDAPConnectionOptions();
        options.setUseSynchronousMode(true);
        options.setConnectTimeoutMillis((int) Math.min(CONNECT_MILLIS, time.toMillis()));
        options.setResponseTimeoutMillis(time.toMillis());
        options.setSSLSocketVerifier(new HostNameSSLSocketVerifier(true));
        connection = new LDAPConnection(isLdaps() ? tls : SocketFactory.getDefault(), options);
    }

    private boolean isLdaps() {
        return server.getScheme().equals("ldaps");
    }

    void connect() throws LDAPException {
        int usualPort = isLdaps() ? LDAPS_PORT : LDAP_PORT;
        connection.connect(
                server.getHost().replaceAll("[\\[\\]]", ""), server.getPort() < 0 ? usualPort : server.getPort());
        if (!isLdaps()) {
            StartTLSExtendedRequest request = new StartTLSExtendedRequest(tls);
            request.setResponseTimeoutMillis(millisLeft());
            var result = connection.processExtendedOperation(request);
            if (!result.getResultCode().equals(ResultCode.SUCCESS)) {
                throw new LDAPException(result);
            }
        }
    }

    /** Returns whether the server accepts the password. */
    boolean bind(String name, String password) throws LDAPException {
        SimpleBindRequest request = new SimpleBindRequest(name, password);
        request.setResponseTimeoutMillis(millisLeft());
        try {
            connection.bind(request);
            return true;
        } catch (LDAPException e) {
            if (REFUSALS.contains(e.getResultCode())) {
                return false;
            }
            throw e;
        }
    }

    boolean isActiveDirectory() throws LDAPException {
        String capabilities = "supportedCapabilities";
        return search(new SearchRequest("", SearchScope.BASE, Filter.createPresenceFilter("objectClass"), capabilities))
                .stream()
                .anyMatch(root -> root.hasAttributeValue(capabilities, ACTIVE_DIRECTORY));
    }

    /** Returns the entries below a base. Fails if there are more than {@code most}, or than the server returns. */
    List<SearchResultEntry> search(String base, Filter filter, int most, String... attributes) throws LDAPException {
        SearchRequest request = new SearchRequest(base, SearchScope.SUB, filter, attributes);
        request.setSizeLimit(most);
        return search(request);
    }

    private List<SearchResultEntry> search(SearchRequest request) throws LDAPException {
        request.setResponseTimeoutMillis(millisLeft());
        return connection.search(request).getSearchEntries();
    }

    private long millisLeft() throws LDAPException {
        long left = Duration.ofNanos(deadlineNanos - System.nanoTime()).toMillis();
        if (left <= 0) {
            throw new LDAPException(ResultCode.TIMEOUT);
        }
        return left;
    }

    @Override
    public void close() {
        connection.close();
    }
}
