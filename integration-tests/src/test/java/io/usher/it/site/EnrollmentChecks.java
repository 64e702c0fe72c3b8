package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.enrollment.EnrollmentClient;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.EnrollmentClient.Joined;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.pki.AuthorityFiles;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What the printed tokens are good for, and how a host keeps its name and its pool. */
record EnrollmentChecks(SetUpSite site) {

    void thePrintedTokensAreLimited() throws Exception {
        assertThat(site.usher("token list"))
                .containsPattern("(?im)^\\S+ +broker +- +in (\\d+m|1h)[ \\dms]* [012] ")
                .containsPattern("(?im)^\\S+ +host +office ");
        Machine other = site.machine("e1").installXrdp();

        assertThat(other.attempt(other.setupArguments(join() + " --pool finance"))
                        .output())
                .contains("the pool of the token");
        assertThat(other.attempt(join() + " --id h1 --address " + other.address() + " --root " + other.root())
                        .output())
                .contains("'usher certificate revoke host h1'");
    }

    void onlyAnAdministratorMovesAHost() throws Exception {
        site.usher("pool create lab");
        Machine host = site.machine("e2").installXrdp();
        String token = site.usher("token create host --pool lab -o name");
        assertThat(host.attempt(host.setupArguments("host join -"), token).output())
                .contains("The host is ready");
        host.kill();
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> site.usher("host list --state lost -o name").contains("e2"));
        Path configuration = host.root().resolve("etc/usher/agent.yaml");

        Files.writeString(configuration, Files.readString(configuration).replace("pool: lab", "pool: office"));
        host.start("agent");
        await().atMost(Duration.ofMinutes(1)).until(() -> host.log("agent").contains("belongs to pool lab"));
        host.kill();
        site.usher("host move e2 --pool office --yes");

        site.usher("host remove e2 --yes");
        host.start("agent");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> host.log("agent").contains("run 'usher host join' with a new token"));
        host.kill();
        assertThat(site.usher("host list -o name")).doesNotContain("e2");

        // It comes back with a new key, although it has left once before.
        Path formerKeys = Files.createDirectories(host.root().resolve("var/lib/usher-agent.old"));
        Files.writeString(formerKeys.resolve("client.key"), "of an earlier time");
        host.usher("host leave --yes --root " + host.root());
        try {
            assertThat(host.setUp("host join " + token.strip())).contains("The host is ready");
        } finally {
            host.kill();
        }
    }

    void awaitKeysAtTheOtherBrokers() {
        await().atMost(Duration.ofMinutes(2))
                .until(() -> AuthorityFiles.areThere(keysOf("m2")) && AuthorityFiles.areThere(keysOf("m3")));
    }

    /** For a site that has lost m1. */
    void theOtherBrokersIssueCertificatesAndLogNoSecret() throws Exception {
        JoinTokenText token = JoinTokenText.parse(site.usher("token create host --pool office -o name"));
        TlsDirectory files = new TlsDirectory(site.machine("e3").root().resolve("tls"));

        Joined host = new EnrollmentClient(token, files.path())
                .join(new JoinRequest("e3", List.of(), Optional.empty()), Duration.ofMinutes(2));

        assertThat(host.pool()).contains("office");
        assertThat(PemFiles.readCertificates(files.authority()))
                .isEqualTo(PemFiles.readCertificates(keysOf("m1").authority()));
        String key = Files.readAllLines(keysOf("m2").authorityKey()).get(2);
        for (String broker : List.of("m1", "m2", "m3")) {
            assertThat(site.machine(broker).log("broker"))
                    .isNotEmpty()
                    .doesNotContain(key, token.text(), token.secret().toString());
        }
    }

    private TlsDirectory keysOf(String broker) throws IOException {
        return new TlsDirectory(site.machine(broker).root().resolve("var/lib/usher-tls"));
    }

    private String join() {
        return site.printed("host join \\S+");
    }
}
