package io.usher.it.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import io.usher.it.cluster.OsProcess;
import io.usher.node.tls.ReloadedTls;
import io.usher.testing.TestCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Samba as the Active Directory of corp.example (ACME), with LDAP and Kerberos. It has the search account "usher". */
final class Samba implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int LDAPS_PORT = 636;
    private static final String SEARCH_PASSWORD = "Search-0nly";
    private static final String ADMIN_PASSWORD = "Changes-4ll";

    /** Its ports are fixed, so it has an address of its own. */
    private final String address = "127.254." + ThreadLocalRandom.current().nextInt(1, 250) + ".1";

    private final TestCertificate certificate;
    private final Path folder;
    private final OsProcess process;

    /** Skips the test on a machine without Samba. */
    Samba(Path parent) throws IOException, GeneralSecurityException {
        String server = ServerPrograms.find("samba");
        assumeTrue(System.getProperty("user.name").equals("root"), "unsupported here: Samba needs root");
        certificate = TestCertificate.withRsa(address, parent);
        folder = certificate.folder();
        Files.createDirectories(folder.resolve("etc"));
        Files.writeString(configuration(), """
                [global]
                netbios name = DC
                realm = CORP.EXAMPLE
                workgroup = ACME
                server role = active directory domain controller
                server services = ldap, kdc
                interfaces = ADDRESS/8
                bind interfaces only = yes
                tls certfile = FOLDER/server.crt
                tls keyfile = FOLDER/server.key
                tls cafile = FOLDER/ca.crt
                private dir = FOLDER/private
                binddns dir = FOLDER/dns
                state directory = FOLDER/state
                cache directory = FOLDER/cache
                lock directory = FOLDER
                pid directory = FOLDER
                ncalrpc dir = FOLDER/rpc
                log file = FOLDER/log
                vfs objects = dfs_samba4 acl_xattr xattr_tdb
                [sysvol]
                path = FOLDER/state/sysvol
                [netlogon]
                path = FOLDER/state/sysvol/corp.example/scripts
                """.replace("ADDRESS", address).replace("FOLDER", folder.toString()));
        tool("domain provision --realm=CORP.EXAMPLE --domain=ACME --dns-backend=NONE --host-ip=" + address
                + " --adminpass=" + ADMIN_PASSWORD);
        tool("user create usher " + SEARCH_PASSWORD);
        Files.writeString(folder.resolve("password"), SEARCH_PASSWORD);
        process = ServerPrograms.listening(
                List.of(server, "--interactive", "--model=single", "--configfile=" + configuration()),
                new InetSocketAddress(address, LDAPS_PORT),
                folder.resolve("samba.log"));
    }

    String address() {
        return address;
    }

    private Path configuration() {
        return folder.resolve("etc/smb.conf");
    }

    /** Runs samba-tool with arguments that are separated by spaces. */
    void tool(String arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(ServerPrograms.find("samba-tool")));
        command.addAll(List.of(arguments.split(" ")));
        command.add("--configfile=" + configuration());
        Path log = folder.resolve("tool.log");
        int status = OsProcess.start("samba-tool", command, log).awaitEnd(LIMIT);
        assertThat(status).as(Files.readString(log)).isZero();
    }

    static String dn(String userOrGroup) {
        return "cn=" + userOrGroup + ",cn=Users,dc=corp,dc=example";
    }

    /** Unlike samba-tool, this takes any name in any locale. */
    void addUser(String name, String password) throws IOException, GeneralSecurityException, LDAPException {
        try (LDAPConnection ldap = asAdministrator()) {
            ldap.add(
                    dn(name),
                    new Attribute("objectClass", "user"),
                    new Attribute("sAMAccountName", name),
                    new Attribute("userAccountControl", "512"),
                    new Attribute("unicodePwd", ('"' + password + '"').getBytes(StandardCharsets.UTF_16LE)));
        }
    }

    /** Replaces the values of an attribute. */
    void set(String userOrGroup, String attribute, String... values)
            throws IOException, GeneralSecurityException, LDAPException {
        try (LDAPConnection ldap = asAdministrator()) {
            ldap.modify(dn(userOrGroup), new Modification(ModificationType.REPLACE, attribute, values));
        }
    }

    private LDAPConnection asAdministrator() throws IOException, GeneralSecurityException, LDAPException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {ReloadedTls.trust(certificate.authority())}, null);
        return new LDAPConnection(tls.getSocketFactory(), address, LDAPS_PORT, dn("Administrator"), ADMIN_PASSWORD);
    }

    /** The manual's command that connects the directory, without the program's name, for this server. */
    String commandOfManual() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("usher.source"), "broker-node/docs/windows.md"));
        int start = page.indexOf("site config set sign-in.directory");
        return page.substring(start, page.indexOf("\n```", start))
                .replaceAll("\\\\\\s+", "")
                .replaceAll("ldaps://\\S+", "ldaps://" + address)
                .replace("corp-ca.crt", certificate.authority().toString())
                .replaceAll("--prompt (\\S+)", "--from-file $1=" + folder.resolve("password"));
    }

    /** The section {@code directory} below {@code sign-in:}, with the search account. */
    String yamlWithAccount() {
        return yaml("account: usher@corp.example, password-file: " + folder.resolve("password"));
    }

    /** The same where users bind as themselves. */
    String yamlWithBindAs() {
        return yaml("bind-as: '{user}@corp.example'");
    }

    private String yaml(String access) {
        return "  directory: {servers: ['ldaps://%s'], ca: %s, base: 'dc=corp,dc=example', %s}\n"
                .formatted(address, certificate.authority(), access);
    }

    @Override
    public void close() {
        process.stop(Duration.ofSeconds(30));
    }
}
