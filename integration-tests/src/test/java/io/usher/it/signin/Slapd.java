package io.usher.it.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.cluster.OsProcess;
import io.usher.testing.FreePorts;
import io.usher.testing.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Debian's OpenLDAP server with a password policy. It has {@code carol}, who is in {@code staff} through
 * {@code accounting}; {@code hanna} in {@code help-desk}; {@code rita}, whose password was reset; {@code erik}, whose
 * account has expired; and {@code luke}, whom an administrator has locked.
 */
public final class Slapd implements AutoCloseable {
    private static final String BASE = "dc=corp,dc=example";

    private static final String CONFIGURATION = """
            include /etc/ldap/schema/core.schema
            include /etc/ldap/schema/cosine.schema
            include /etc/ldap/schema/nis.schema
            include /etc/ldap/schema/inetorgperson.schema
            modulepath /usr/lib/ldap
            moduleload back_mdb
            moduleload ppolicy
            TLSCertificateFile FOLDER/server.crt
            TLSCertificateKeyFile FOLDER/server.key
            database mdb
            suffix BASE
            rootdn cn=admin,BASE
            directory FOLDER
            dbnosync
            security tls=1
            access to attrs=userPassword by self write by anonymous auth
            access to * by users read
            overlay ppolicy
            ppolicy_default cn=policy,BASE
            """;

    private static final String ENTRIES = """
            dn: BASE
            objectClass: domain

            dn: cn=policy,BASE
            objectClass: device
            objectClass: pwdPolicy
            pwdAttribute: userPassword
            pwdMustChange: TRUE
            pwdLockout: TRUE
            pwdCheckQuality: 2
            pwdMinLength: 8
            pwdMaxAge: 86400

            dn: cn=accounting,BASE
            objectClass: groupOfNames
            member: uid=carol,BASE

            dn: cn=help-desk,BASE
            objectClass: groupOfNames
            member: uid=hanna,BASE

            dn: cn=staff,BASE
            objectClass: groupOfNames
            member: cn=accounting,BASE
            """;

    private final TestCertificate certificate;
    private final int port;
    private final OsProcess process;

    private Slapd(TestCertificate certificate, int port, OsProcess process) {
        this.certificate = certificate;
        this.port = port;
        this.process = process;
    }

    /** Skips the test on a machine without slapd. */
    public static void assumeInstalled() {
        ServerPrograms.find("slapd");
    }

    /** Starts it with the same password for every account. */
    public static Slapd start(Path parent, String password) throws IOException, GeneralSecurityException {
        return start(parent, password, "127.0.0.1", List.of());
    }

    /** The same at an address of the network namespace that the command prefix enters. */
    public static Slapd start(Path parent, String password, String host, List<String> prefix)
            throws IOException, GeneralSecurityException {
        TestCertificate certificate = TestCertificate.withRsa(host, parent);
        Path folder = certificate.folder();
        Files.writeString(folder.resolve("password"), password);
        Path configuration = Files.writeString(
                folder.resolve("slapd.conf"),
                CONFIGURATION.replace("BASE", BASE).replace("FOLDER", folder.toString()));
        Path entries = Files.writeString(
                folder.resolve("entries.ldif"),
                ENTRIES.replace("BASE", BASE)
                        + account("usher", password, "")
                        + account("carol", password, "")
                        + account("hanna", password, "")
                        + account("rita", password, "pwdReset: TRUE\n")
                        + account("ruth", password, "pwdReset: TRUE\n")
                        + account("rosa", password, "pwdReset: TRUE\n")
                        + account("olga", password, "pwdChangedTime: 20200101000000Z\n")
                        + account("erik", password, "objectClass: shadowAccount\nshadowExpire: 18262\n")
                        + account("luke", password, "pwdAccountLockedTime: 000001010000Z\n"));
        Path log = parent.resolve("slapd.log");
        String slapd = ServerPrograms.find("slapd");
        int status = OsProcess.start(
                        "slapadd", List.of(slapd, "-T", "add", "-f", "" + configuration, "-l", "" + entries), log)
                .awaitEnd(Duration.ofMinutes(1));
        assertThat(status).as(Files.readString(log)).isZero();
        int port = FreePorts.next(2);
        String addresses = "ldap://" + host + ":" + port + " ldaps://" + host + ":" + (port + 1);
        List<String> command = new ArrayList<>(prefix);
        // With a debug level it stays in the foreground.
        command.addAll(List.of(slapd, "-d", "stats", "-f", "" + configuration, "-h", addresses));
        return new Slapd(certificate, port, ServerPrograms.listeningInItsNamespace(command, port + 1, log));
    }

    /** The port for StartTLS. */
    public int port() {
        return port;
    }

    /** The certificate of its CA. */
    public Path authority() {
        return certificate.authority();
    }

    private static String account(String name, String password, String more) {
        return "\ndn: uid=%s,%s\nobjectClass: inetOrgPerson\n%scn: %s\nsn: %s\nuserPassword: %s\n"
                .formatted(name, BASE, more, name, name, password);
    }

    /** The section {@code directory} below {@code sign-in:}, with StartTLS and a search account. */
    public String yamlWithAccount() {
        return yaml(
                "ldap://127.0.0.1:" + port,
                "account: 'uid=usher," + BASE + "', password-file: "
                        + certificate.folder().resolve("password"));
    }

    /** The same as arguments of {@code usher site config set}. */
    public String settings() {
        return ("KEY.servers=ldap://127.0.0.1:%d KEY.base=%s KEY.account=uid=usher,%s"
                        + " --from-file KEY.ca=%s --from-file KEY.password=%s")
                .replace("KEY", "sign-in.directory")
                .formatted(
                        port,
                        BASE,
                        BASE,
                        certificate.authority(),
                        certificate.folder().resolve("password"));
    }

    /** The section with LDAPS, where users bind as themselves. */
    public String yamlWithBindAs() {
        return yaml("ldaps://127.0.0.1:" + (port + 1), "bind-as: 'uid={user}," + BASE + "'");
    }

    private String yaml(String server, String access) {
        return "  directory: {servers: ['%s'], ca: %s, base: '%s', %s}\n"
                .formatted(server, certificate.authority(), BASE, access);
    }

    @Override
    public void close() {
        process.stop(Duration.ofSeconds(30));
    }
}
