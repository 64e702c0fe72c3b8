package io.usher.node.gateway.portal;

import static org.awaitility.Awaitility.await;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import io.usher.client.SiteClient;
import io.usher.node.config.option.Sources;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.GatewayConfiguration;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** A site in this process: a broker, a directory, and the resource "desk" on a host of the pool "office". */
final class MemorySite implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(90);
    static final String PASSWORD = "correct horse";

    final LoopbackTls tls;
    final MemoryBroker broker;
    final ScriptedHost host;
    final SiteClient client;
    private final InMemoryDirectoryServer directory;
    private final Path folder;

    MemorySite(Path folder) throws IOException, GeneralSecurityException {
        this.folder = folder;
        tls = new LoopbackTls(folder);
        directory = MemoryDirectory.start(tls.context);
        broker = new MemoryBroker(folder);

        broker.usher("pool create office");
        broker.usher("resource create desk --pool=office");
        host = new ScriptedHost(folder, tls, broker.address());
        client = SiteClient.to(broker.address()).timeout(LIMIT).build();
    }

    /** Returns the configuration of a gateway with further lines. Its OpenID Connect provider is down. */
    GatewayConfig gateway(String more) throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "secret");
        String yaml = """
                brokers: ['%s']
                sign-in:
                  host-accounts: false
                  oidc: {issuer: 'http://127.0.0.1:%d', client-id: usher}
                  directory:
                    {servers: ['ldaps://127.0.0.1:%d'], ca: %s/ca.crt, base: %s, account: cn=usher, password-file: %s}
                """.formatted(
                broker.address(), FreePorts.next(1), directory.getListenPort(), folder, MemoryDirectory.BASE, password);
        return load(yaml + more);
    }

    /** Returns the latest configuration of a gateway, with only its provider left. */
    GatewayConfig gatewayWithoutDirectory() throws IOException {
        return load(Files.readString(folder.resolve("gateway.yaml")).replaceFirst("  directory:\n.*\n", ""));
    }

    private GatewayConfig load(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("gateway.yaml"), yaml);
        return new GatewayConfiguration()
                .load(new Sources(Optional.of(file), Map.of(), Map.of()))
                .config();
    }

    /** Returns the arguments of {@code usher site config set} that connect the directory. */
    String directorySettings() throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "secret");
        return ("KEY.servers=%s KEY.base=%s KEY.account=cn=usher"
                        + " --from-file KEY.ca=%s/ca.crt --from-file KEY.password=%s")
                .replace("KEY", "sign-in.directory")
                .formatted(directoryUrl(), MemoryDirectory.BASE, folder, password);
    }

    /** Returns its session. The agent shares only the screen of an account that this machine has. */
    String openShareableDesktop() {
        String user = System.getProperty("user.name");
        host.logOnLocally(user);
        return awaitDesktop(user);
    }

    /** Returns the name of a user's session, once the host has reported it. */
    String awaitDesktop(String user) {
        ListSessionsRequest request =
                ListSessionsRequest.newBuilder().setUser(user).build();
        return await().atMost(LIMIT)
                .until(
                        () -> client.call(SessionServiceGrpc.getListSessionsMethod(), request)
                                .getSessionsList(),
                        found -> found.stream().anyMatch(LaunchState::hasStarted))
                .get(0)
                .getName();
    }

    void addAccount(String user) throws LDAPException {
        directory.add(new Entry(
                name(user),
                new Attribute("objectClass", "person", "inetOrgPerson"),
                new Attribute("uid", user),
                new Attribute("userPassword", PASSWORD)));
    }

    void disableAccount(String user) throws LDAPException {
        directory.modify(name(user), new Modification(ModificationType.ADD, "nsAccountLock", "true"));
    }

    void expireAccount(String user) throws LDAPException {
        directory.modify(name(user), new Modification(ModificationType.ADD, "shadowExpire", "1"));
    }

    void renameAccount(String user, String newName) throws LDAPException {
        directory.modifyDN(name(user), "uid=" + newName, true);
    }

    void removeAccount(String user) throws LDAPException {
        directory.delete(name(user));
    }

    String directoryUrl() {
        return "ldaps://127.0.0.1:" + directory.getListenPort();
    }

    private static String name(String user) {
        return "uid=" + user + "," + MemoryDirectory.BASE;
    }

    @Override
    public void close() {
        client.close();
        host.close();
        broker.close();
        directory.shutDown(true);
    }
}
