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
import io.usher.node.wire.FreePorts;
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

    /** @param password of vera in the domain */
    void tell(String password) throws Exception {
        NlaHosts hosts = site.keep(new NlaHosts(site.folder()));
        int port = startGateway();
        hosts.start(samba);
        usher("security update --verify-agentless-hosts", 0);
        publish("member", "localhost:" + hosts.memberPort());
        publish("freerdp", "127.0.0.1:" + hosts.freeRdpPort());
        publish("old", "127.0.0.1:" + hosts.oldTlsPort());
        // So a password that is tried twice locks the account.
        samba.tool("domain passwordsettings set --account-lockout-threshold=2");

        Waiting.until(
                "the hosts are up",
                Duration.ofMinutes(1),
                () -> !usher("host list", 0).contains("LOST"));
        Map<String, ?> facts = Map.of(
                "port",
                port,
                "keytab",
                hosts.keytab().toString(),
                "certificate",
                hosts.certificate().toString(),
                "renewed",
                TestCertificate.withRsa("localhost", site.folder()).folder().toString(),
                "password",
                password,
                "localPassword",
                NlaHosts.LOCAL_PASSWORD,
                "providerPassword",
                PROVIDER_PASSWORD);
        PortalScript.run(site.folder(), "portal-windows.mjs", cluster, facts);
        checkHosts(password);

        // Neither the checks nor the passwords that the KDC refused have led to a logon or to NTLM.
        assertThat(hosts.attemptsAtMember())
                .containsExactly(
                        "logon Kerberos corp.example|vera|" + password,
                        "logon Kerberos corp.example|vera|" + password,
                        "logon Kerberos |vera@corp.example|" + password,
                        "refused NTLM");
        assertThat(site.folder().resolve("gateway.log")).content().doesNotContain(password, NlaHosts.LOCAL_PASSWORD);
    }

    private void checkHosts(String password) {
        String domain = " --domain=corp.example --domain-controller=" + samba.address();
        assertThat(usher("host check freerdp", 0)).contains("the host chose NLA", "CredSSP version 6");
        assertThat(usher("host check old", 8)).containsPattern("TLS +FAILED +the host offers only TLS 1.0");
        assertThat(check("member --user=vera@corp.example" + domain, password, 0))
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
        int port = FreePorts.next(2);
        Path file = Files.writeString(site.folder().resolve("gateway.yaml"), """
                brokers: ['%s']
                portal: {listen: '127.0.0.1:%d'}
                agentless-hosts: {listen: '127.0.0.1:%d'}
                windows: {domain: corp.example, domain-controllers: [%s]}
                sign-in:
                %s%s    domains: [corp.example]
                """.formatted(
                        brokers, port, port + 1, samba.address(), samba.yamlWithAccount(), provider.yaml()));
        String program = Installation.ofThisBuild().home().resolve("bin/usher").toString();
        OsProcess gateway = OsProcess.start(
                "gateway",
                List.of(program, "gateway", "--config=" + file),
                site.folder().resolve("gateway.log"));
        site.<AutoCloseable>keep(() -> gateway.stop(Duration.ofSeconds(30)));
        return port;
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
