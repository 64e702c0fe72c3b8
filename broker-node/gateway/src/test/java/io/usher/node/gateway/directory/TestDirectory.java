package io.usher.node.gateway.directory;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.listener.interceptor.InMemoryOperationInterceptor;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.OperationType;
import com.unboundid.ldap.sdk.RDN;
import io.usher.node.files.SecretSource;
import io.usher.node.tls.TrustSource;
import io.usher.testing.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;

/** An LDAP server in memory, over TLS, on a free port. Only accounts that have bound may search it. */
public final class TestDirectory implements AutoCloseable {
    static final String BASE = "dc=corp,dc=example";
    static final String SEARCH_ACCOUNT = "cn=usher";
    static final String SEARCH_PASSWORD = "secret of the gateway";

    private final String host;
    private final TestCertificate certificate;
    private final InMemoryDirectoryServer server;

    /**
     * Starts it without people.
     *
     * @param host an address of this machine
     * @param folder gets the files that {@link #yaml} names
     */
    public static TestDirectory start(String host, Path folder)
            throws IOException, GeneralSecurityException, LDAPException {
        return new TestDirectory(host, TestCertificate.of(host, folder), new InMemoryOperationInterceptor() {});
    }

    TestDirectory(String host, TestCertificate certificate, InMemoryOperationInterceptor behaviour)
            throws IOException, LDAPException {
        this.host = host;
        this.certificate = certificate;
        Files.writeString(passwordFile(), SEARCH_PASSWORD + "\n");
        InetAddress address = InetAddress.getByName(host);
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig(BASE);
        config.setSchema(null);
        config.addAdditionalBindCredentials(SEARCH_ACCOUNT, SEARCH_PASSWORD);
        config.setAuthenticationRequiredOperationTypes(OperationType.SEARCH);
        config.addInMemoryOperationInterceptor(behaviour);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPSConfig(
                        "ldaps", address, 0, certificate.context().getServerSocketFactory(), null),
                InMemoryListenerConfig.createLDAPConfig(
                        "ldap", address, 0, certificate.context().getSocketFactory()),
                InMemoryListenerConfig.createLDAPConfig("plain", address, 0, null));
        server = new InMemoryDirectoryServer(config);
        add(BASE, "objectClass: domain");
        server.startListening();
    }

    /** Adds a person. */
    public TestDirectory user(String name, String password) throws LDAPException {
        return add(person(name), "objectClass: inetOrgPerson", "uid: " + name, "userPassword: " + password);
    }

    /** Adds a group. Each member is the name of a person who was added before, or else of another group. */
    public TestDirectory group(String name, String... members) throws LDAPException {
        Entry group = new Entry(new RDN("cn", name) + "," + BASE);
        group.addAttribute("objectClass", "groupOfNames");
        group.addAttribute("cn", name);
        for (String member : members) {
            group.addAttribute(
                    "member", server.entryExists(person(member)) ? person(member) : new RDN("cn", member) + "," + BASE);
        }
        server.addEntries(group);
        return this;
    }

    static String person(String name) {
        return new RDN("uid", name) + "," + BASE;
    }

    /** @param attributes each as in "uid: vera" */
    TestDirectory add(String name, String... attributes) throws LDAPException {
        Entry entry = new Entry(name);
        for (String attribute : attributes) {
            String[] parts = attribute.split(": ", 2);
            entry.addAttribute(parts[0], parts[1]);
        }
        server.addEntries(entry);
        return this;
    }

    /** The section {@code directory} of a gateway's configuration, indented to stand below {@code sign-in:}. */
    public String yaml() {
        return """
                  directory:
                    servers: ['%s']
                    ca: %s
                    base: %s
                    account: %s
                    password-file: %s
                """.formatted(address("ldaps"), certificate.authority(), BASE, SEARCH_ACCOUNT, passwordFile());
    }

    /** The address of a listener: "ldaps", "ldap" with StartTLS, or "plain" without. */
    public URI address(String listener) {
        return URI.create(listener.replace("plain", "ldap") + "://" + host + ":" + server.getListenPort(listener));
    }

    public Path passwordFile() {
        return certificate.folder().resolve("directory.password");
    }

    public DirectorySettings settings(URI... servers) {
        return settings(
                new DirectorySettings.SearchAccount(SEARCH_ACCOUNT, new SecretSource.InFile(passwordFile())), servers);
    }

    DirectorySettings settings(DirectorySettings.Access access, URI... servers) {
        return new DirectorySettings(
                List.of(servers),
                Optional.of(new TrustSource.InFile(certificate.authority())),
                BASE,
                access,
                Optional.empty());
    }

    @Override
    public void close() {
        server.shutDown(true);
    }
}
