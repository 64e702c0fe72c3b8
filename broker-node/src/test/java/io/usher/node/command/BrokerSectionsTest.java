package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.broker.EnrollingBroker;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real broker says which sections of the site's configuration it does not follow. */
class BrokerSectionsTest {

    @Test
    void itsFileTakesPrecedenceAndAPortInUseIsReported(@TempDir Path folder) throws Exception {
        Path heard = folder.resolve("heard");
        String script = "notifications: {script: [/bin/sh, -c, 'cat > " + heard + "']}\n";
        try (EnrollingBroker broker = new EnrollingBroker(folder, Instant.now(), script);
                ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            TlsDirectory alice = broker.certified("alice", SiteAuthority.USERS);
            Map<String, String> login = Map.of(
                    "USHER_SERVER", broker.address().toString(),
                    "USHER_CA", alice.authority().toString(),
                    "USHER_CERT", alice.clientCertificate().toString(),
                    "USHER_KEY", alice.clientKey().toString());
            int port = taken.getLocalPort();
            usher(
                    login,
                    "site config set --skip-test mail.from=a@example.org mail.to=b@example.org mail.server=127.0.0.1:"
                            + port + " monitoring.port=" + port);

            // No gateway serves this host, so the site has no seat left.
            usher(login, "pool create office");
            usher(login, "host add 127.0.0.1:" + port + " --pool office --agentless");
            usher(login, "notification set full --when seats --above 90 --for 0s");
            await().untilAsserted(() -> assertThat(heard).content().contains("notificationRules/full"));
            assertThat(usher(login, "site config show mail")).contains("b1", "notifications.script");

            String warning = "cannot serve metrics on port " + port;
            await().untilAsserted(
                            () -> assertThat(usher(login, "cluster status")).contains(warning));
            usher(login, "site config unset monitoring");
            await().untilAsserted(
                            () -> assertThat(usher(login, "cluster status")).doesNotContain(warning));
        }
    }

    private static String usher(Map<String, String> login, String line) {
        Run run = Run.in(login, line.split(" ", -1));
        assertThat(run.exit()).as(run.err()).isZero();
        return run.out() + run.err();
    }
}
