package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The procedures of the manual's page on backup and recovery, on a site that the setup commands made. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class RestoreIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    private Path folder;

    @Test
    void aSiteComesBackFromAScheduledBackupAndThenMovesToOtherAddresses() throws Exception {
        try (SetUpSite site = new SetUpSite(folder)) {
            try {
                site.create();
                SecondFactorChecks secondFactor = new SecondFactorChecks(site);
                secondFactor.enrollOnceAt("m1");

                loseAndRestore(site);
                secondFactor.useACodeAt("m1");

                site.machine("m2").setUp(joinCommand(site));
                aNewBrokerBacksUpByItself(site);
                site.usher("pool create after-the-backup");
                moveToOtherAddresses(site);
                secondFactor.awaitKeyAt("m2");
            } catch (Exception | AssertionError e) {
                LoggerFactory.getLogger(RestoreIT.class).error("the services logged\n{}", site.logs());
                throw e;
            }
        }
    }

    /**
     * Needs only a backup and what 'site create' printed. Nothing is done on the host or on the administrator's
     * machine.
     */
    private void loseAndRestore(SetUpSite site) throws Exception {
        Machine m1 = site.machine("m1");
        String printed = site.printed("(?<=Backup passphrase: )\\S+");
        Path passphrase = Files.writeString(folder.resolve("passphrase"), printed + "\n");
        String backup = folder.resolve("site.backup") + " --passphrase-file " + passphrase;
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(site.usher("backup list"))
                        .contains("VERIFIED")
                        .doesNotContain("warning"));
        assertThat(site.usher("cluster status")).doesNotContain("backup");
        assertThat(m1.setUp("site create bremen --portal-listen " + site.portal("m1")))
                .contains("The backup settings were not changed")
                .doesNotContain("Backup passphrase");
        site.usher("assign --user rita desktop --client-address 192.0.2.44");
        // Instead of waiting for the night.
        Files.copy(latestOf("m1", site.usher("backup now -o wide")), folder.resolve("site.backup"));
        assertThat(m1.usher("backup save " + folder.resolve("by-root.backup") + " --passphrase-file " + passphrase
                        + " --root " + m1.root()))
                .doesNotContain("warning");
        assertThat(folder.resolve("by-root.backup"))
                .content(StandardCharsets.ISO_8859_1)
                .contains("access-record/");
        requireNowhere(m1.root(), printed);

        Machine spare = site.machine("spare");
        assertThat(spare.attempt("site restore " + backup + " --address " + spare.address() + " --root " + spare.root())
                        .output())
                .contains("a broker of site bremen still runs at " + m1.address());
        assertThat(spare.root().resolve("etc")).doesNotExist();

        m1.kill();
        MoreFiles.deleteRecursively(m1.root());
        m1.install("");
        assertThat(m1.usher("site restore " + backup + " --root " + m1.root())).contains("Site bremen is restored");

        awaitDesktop(site, "alice");
        assertThat(site.usher("report events --csv")).contains(",launch,rita,192.0.2.44,", ",launch,alice,");
        awaitPortal(site.browser("m1").build(), site.portal("m1"));
    }

    /** Covers the logs of the services and the Raft log. The outputs of commands are the test's own files. */
    private static void requireNowhere(Path machine, String secret) throws IOException {
        for (Path file : MoreFiles.fileTraverser().breadthFirst(machine)) {
            if (Files.isRegularFile(file) && !file.getFileName().toString().startsWith("output")) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains(secret))
                        .as(file.toString())
                        .isFalse();
            }
        }
    }

    /** The passphrase is a secret of the site's configuration, so this also shows that those were restored. */
    private void aNewBrokerBacksUpByItself(SetUpSite site) throws Exception {
        Machine home = site.machine("home");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(home.attempt("backup list").output())
                        .containsPattern("m1 +VERIFIED")
                        .containsPattern("m2 +VERIFIED"));

        Path extra = latestOf("m2", site.usher("backup now -o wide"));

        assertThat(extra.toString()).endsWith("_extra.backup");
        assertThat(site.usher("backup verify " + extra + " --passphrase-file " + folder.resolve("passphrase")))
                .contains("The passphrase opens the site's keys and the configuration of broker m2");
    }

    private static Path latestOf(String broker, String table) {
        return Path.of(SetUpSite.find(table, "\\S+/var/lib/usher-backups/bremen_" + broker + "_\\S+"));
    }

    private static void moveToOtherAddresses(SetUpSite site) throws Exception {
        Machine m1 = site.machine("m1");
        Machine m2 = site.machine("m2");
        Machine h1 = site.machine("h1");
        String network = m1.address().replaceFirst("\\d+$", "");
        for (Machine machine : List.of(m1, m2, h1)) {
            machine.kill();
        }
        for (Path file : List.of(
                m1.root().resolve("etc/usher/broker.yaml"),
                m1.root().resolve("etc/usher/gateway.yaml"),
                h1.root().resolve("etc/usher/agent.yaml"),
                site.machine("home").root().resolve(".config/usher/bremen/servers"))) {
            Files.writeString(file, moved(Files.readString(file), network));
        }

        // Both of two brokers have every acknowledged change, so their logs need not be compared.
        m1.usher("site recover --i-accept-data-loss --config " + m1.root().resolve("etc/usher/broker.yaml"));
        m1.start("broker");
        m1.start("gateway");
        h1.start("agent");
        awaitDesktop(site, "bob");
        assertThat(site.usher("pool list -o name")).contains("after-the-backup");
        awaitPortal(site.browser("m1").build(), moved(site.portal("m1"), network));

        MoreFiles.deleteDirectoryContents(m2.root().resolve("var/lib/usher"));
        new Machine("m2", m2.root(), moved(m2.address(), network)).setUp(joinCommand(site));
        Machine home = site.machine("home");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(home.attempt("cluster status").output())
                        .contains(moved(m1.address(), network) + ":7400", moved(m2.address(), network) + ":7400")
                        .doesNotContain("NO-ANSWER", "registered at"));
    }

    /** Adds 100 to each address of the network. */
    private static String moved(String text, String network) {
        return text.replaceAll(Pattern.quote(network) + "(\\d)\\b", network + "10$1");
    }

    private static String joinCommand(SetUpSite site) throws Exception {
        return "broker join " + SetUpSite.find(site.usher("token create broker"), "usher_\\S+") + " --no-portal";
    }

    /** The host counts as up before its agent is back, so an assignment alone would prove nothing. */
    private static void awaitDesktop(SetUpSite site, String user) throws IOException {
        Machine broker = site.machine("m1");
        await().atMost(TIMEOUT).until(() -> broker.log("broker").contains("host h1 registered"));
        Machine home = site.machine("home");
        await().atMost(TIMEOUT)
                .until(() -> home.attempt("assign --user " + user + " desktop").exit() == 0);
    }

    private static void awaitPortal(HttpClient browser, String portal) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://" + portal + "/healthz"))
                .build();
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> browser.send(request, BodyHandlers.discarding()).statusCode() == 200);
    }
}
