package io.usher.it.signin;

import static io.usher.it.cluster.TestCluster.aCluster;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.browser.PortalScript;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Workspace;
import io.usher.node.command.Main;
import io.usher.node.nla.CredSsp;
import io.usher.node.nla.NlaClient;
import io.usher.node.nla.NlaException;
import io.usher.node.nla.WindowsDomain;
import io.usher.node.oidc.TestProvider;
import io.usher.node.pki.Authority;
import io.usher.testing.FreePorts;
import io.usher.testing.TestCertificate;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Users of a domain open hosts that require NLA in Chromium. The browser's part is {@code portal-windows.mjs}. */
final class WindowsStory {

    private static final String PROVIDER_PASSWORD = "known to the provider alone";

    /** The claim of those users at the provider who have it. */
    private static final Map<String, String> WINDOWS_ACCOUNTS =
            Map.of("enterprise", "vera.mueller@acme.example", "netbios", "ACME\\jürgen", "local", "vera@pc1");

    private final Workspace site;
    private final Samba samba;
    private final TestCluster cluster;
    private final String brokers;

    WindowsStory(Workspace site, Samba samba) {
        this.site = site;
        this.samba = samba;
        this.cluster = site.start(aCluster().withBrokers(1));
        this.brokers = cluster.endpoints().get(0).address();
    }

    /** The portal makes vera replace her old password in the domain, which is also that of jürgen. */
    void tell(String oldPassword, String password) throws Exception {
        NlaHosts hosts = site.keep(new NlaHosts(site.folder()));
        int port = startGateway();
        hosts.start(samba);

        publish("member", "localhost:" + hosts.memberPort());
        publish("freerdp", "127.0.0.1:" + hosts.freeRdpPort());
        publish("old", "127.0.0.1:" + hosts.oldTlsPort());
        usher("resource create paint --pool=member --command-line=||paint", 0);
        // So a password that is tried twice locks the account.
        samba.tool("domain passwordsettings set --account-lockout-threshold=2");
        samba.set("vera", "pwdLastSet", "0");
        samba.set("vera", "userPrincipalName", "vera.mueller@acme.example");

        Waiting.until(
                "the hosts are up",
                Duration.ofMinutes(1),
                () -> !usher("host list", 0).contains("LOST"));
        acceptOldTls();
        PortalScript.run(site.folder(), "portal-windows.mjs", cluster, facts(hosts, port, oldPassword, password));
        checkProof(password);
        checkHosts(password);

        // Neither the checks nor the passwords that the KDC refused have led to a logon or to NTLM.
        assertThat(hosts.attemptsAtMember())
                .containsExactly(
                        "logon Kerberos corp.example|vera|" + password,
                        "logon Kerberos corp.example|vera|" + password,
                        "logon Kerberos |vera@corp.example|" + password,
                        "logon Kerberos |vera.mueller@acme.example|" + password,
                        "logon Kerberos ACME|jürgen|" + oldPassword,
                        "refused NTLM by policy",
                        "refused NTLM");
        assertThat(site.folder().resolve("gateway.log"))
                .content(StandardCharsets.UTF_8)
                .contains("list lacks the domain controller", "NTLM is blocked (0x80090302), using NTLM (the KDC of")
                .doesNotContain(oldPassword, password, NlaHosts.LOCAL_PASSWORD);
    }

    private void acceptOldTls() {
        Duration limit = Duration.ofMinutes(1);
        Waiting.until(
                "the host with TLS 1.0 is refused",
                limit,
                () -> usher("host list", 0).contains("UNHEALTHY"));
        usher("host trust old --yes", 0);
        Waiting.until("it is accepted", limit, () -> !usher("host list", 0).contains("UNHEALTHY"));
    }

    private Map<String, ?> facts(NlaHosts hosts, int port, String oldPassword, String password) throws Exception {
        Path renewed = TestCertificate.withRsa("localhost", site.folder()).folder();
        return Map.ofEntries(
                Map.entry("port", port),
                Map.entry("keytab", hosts.keytab().toString()),
                Map.entry("ntlmBlock", hosts.ntlmBlock().toString()),
                Map.entry("certificate", hosts.certificate().toString()),
                Map.entry("renewed", renewed.toString()),
                Map.entry("oldPassword", oldPassword),
                Map.entry("password", password),
                Map.entry("localPassword", NlaHosts.LOCAL_PASSWORD),
                Map.entry("providerPassword", PROVIDER_PASSWORD));
    }

    /** A ticket proves a host only to a gateway of the realm that has issued it. */
    private void checkProof(String password) throws NlaException {
        NlaClient own = new NlaClient(new WindowsDomain("corp.example", List.of(samba.address())));
        NlaClient other = new NlaClient(new WindowsDomain("acme.example", List.of()));
        CredSsp exchange = own.prepare(
                own.account("vera"), password, "localhost", Authority.newKeys().getPublic());
        assertThat(own.provesHost(exchange)).isTrue();
        assertThat(other.provesHost(exchange)).isFalse();
    }

    private void checkHosts(String password) {
        String domain = " --domain=corp.example --domain-controller=" + samba.address();
        assertThat(usher("host check freerdp", 0)).contains("the host chose NLA", "CredSSP version 6");
        assertThat(usher("host check old", 8)).containsPattern("TLS +FAILED +the host offers only TLS 1.0");
        assertThat(check("member --user=vera@corp.example", password, 0))
                .contains("accepted vera@corp.example, using Kerberos");
        assertThat(check("member --user=CORP\\vera", NlaHosts.LOCAL_PASSWORD, 0))
                .contains("accepted CORP\\vera, using NTLM");
        assertThat(check("member --user=CORP\\vera", "a guess", 8))
                .contains("wrong user name or password (0xC000006D)");
        // Each guess counts once, so it takes two to lock the account.
        assertThat(check("member --user=CORP\\vera" + domain, "a guess", 8)).contains("the KDC reports", "(24)");
        assertThat(check("member --user=vera" + domain, "a guess", 8)).contains("the KDC reports", "(24)");
        assertThat(check("member --output=json --user=vera" + domain, password, 8))
                .contains("unlock or enable the account");

        usher("host trust member --certificate=" + "0".repeat(64), 0);
        assertThat(check("member --user=CORP\\vera", "a guess", 8)).contains("not the trusted one");
    }

    private String check(String words, String password, int expectedExit) {
        InputStream usual = System.in;
        System.setIn(new ByteArrayInputStream((password + "\n").getBytes(StandardCharsets.UTF_8)));
        try {
            return usher("host check " + words, expectedExit);
        } finally {
            System.setIn(usual);
        }
    }

    private int startGateway() throws Exception {
        TestProvider provider =
                site.keep(TestProvider.start("127.0.0.1", site.folder())).user("vera@corp.example", PROVIDER_PASSWORD);
        WINDOWS_ACCOUNTS.keySet().forEach(user -> provider.user(user, PROVIDER_PASSWORD));
        provider.changeIdTokens(claims -> claims.claim(
                "account",
                WINDOWS_ACCOUNTS.get(String.valueOf(claims.getClaims().get("preferred_username")))));
        int port = FreePorts.next(2);
        Path file = Files.writeString(site.folder().resolve("gateway.yaml"), """
                brokers: ['%s']
                portal: {listen: '127.0.0.1:%d'}
                """.formatted(brokers, port));
        String program = Installation.ofThisBuild().home().resolve("bin/usher").toString();
        OsProcess gateway = OsProcess.start(
                "gateway",
                List.of(program, "gateway", "--config=" + file),
                site.folder().resolve("gateway.log"));
        site.<AutoCloseable>keep(() -> gateway.stop(Duration.ofSeconds(30)));
        configure(provider, port + 1);
        return port;
    }

    private void configure(TestProvider provider, int agentlessPort) throws Exception {
        Waiting.until(
                "the gateway is up",
                Duration.ofMinutes(1),
                () -> usher("gateway list", 0).contains("UP"));
        assertThat(usher(samba.commandOfManual(), 0)).contains("in Active Directory", "Domain Users");
        String others = "site config set agentless-hosts.port=" + agentlessPort
                + " windows.domain=corp.example windows.netbios-name=ACME windows.domain-controllers=" + samba.address()
                + " sign-in.oidc.domains=corp.example sign-in.oidc.windows-claim=account " + provider.settings();
        assertThat(usher(others, 0)).contains("the Kerberos port is open");
    }

    private void publish(String name, String address) {
        usher("pool create " + name, 0);
        usher("host add " + address + " --agentless --id=" + name + " --pool=" + name, 0);
        usher("resource create " + name + " --pool=" + name, 0);
    }

    private String usher(String words, int expectedExit) {
        StringWriter output = new StringWriter();
        int exit = Main.run(new PrintWriter(output), (words + " --timeout=60s --server=" + brokers).split(" "));
        assertThat(exit).as("usher %s: %s", words, output).isEqualTo(expectedExit);
        return output.toString();
    }
}
