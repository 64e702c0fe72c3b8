package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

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

        site.usher("host remove e2 --yes");
        Files.writeString(configuration, Files.readString(configuration).replace("pool: lab", "pool: office"));
        host.start("agent");
        await().atMost(Duration.ofMinutes(1)).until(() -> host.log("agent").contains("belongs to pool lab"));
        host.kill();
        site.usher("host move e2 --pool office --yes");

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

    private String join() {
        return site.printed("host join \\S+");
    }
}
