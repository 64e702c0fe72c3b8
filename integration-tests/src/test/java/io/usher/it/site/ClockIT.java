package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.usher.it.cluster.OwnClock;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.TlsDirectory;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker starts once with its clock a year ahead, in a site whose host has a clock that is an hour ahead. */
class ClockIT {

    private final Machine machine;

    ClockIT(@TempDir Path folder) {
        // Other tests may run at the same time.
        machine = new Machine(
                "m1", folder, "127.251." + ThreadLocalRandom.current().nextInt(1, 250) + ".1");
    }

    @AfterEach
    void stop() throws IOException {
        machine.kill();
    }

    @Test
    void aWrongClockIsReportedAndDoesNoLastingHarm() throws Exception {
        assumeTrue(OwnClock.library().isPresent(), "faketime is not installed");
        machine.install(" --source simulate --host-endpoint 127.0.0.1:" + FreePorts.next(1));
        giveOwnClock("agent", Duration.ofHours(1));
        String created = machine.installXrdp().setUp("site create bremen --no-portal");
        String join = SetUpSite.find(created, "host join \\S+ --pool office");
        assertThat(attemptAnHourSlow(machine.setupArguments(join)))
                .contains("this machine's clock shows", "correct the clock")
                .doesNotContain("reaches");
        machine.setUp(join);
        machine.usher(SetUpSite.find(created, "login \\S+"));

        giveOwnClock("broker", Duration.ofDays(365));
        machine.start("broker");
        eventually().until(() -> certificateBegins().isAfter(Instant.now()));
        eventually().until(() -> machine.log("broker").contains("wrote KeepWaiting"));
        OwnClock.shiftedBy(Duration.ZERO, machine.root().resolve("broker"));

        eventually().until(() -> certificateBegins().isBefore(Instant.now()));
        eventually()
                .untilAsserted(
                        () -> assertThat(machine.attempt("cluster status").output())
                                .containsPattern("log time is 36[45] d .* ahead of .* 'usher cluster set-time'")
                                .containsPattern("the clock of host m1 is (1 h|59 min) .* ahead of"));
        long before = registrations();

        machine.usher("cluster set-time --yes");

        assertThat(machine.usher("cluster status")).doesNotContain("log time is");
        eventually().until(() -> registrations() > before);
        assertThat(machine.usher("host list")).containsPattern("m1 .* UP");
    }

    private void giveOwnClock(String service, Duration offset) throws IOException {
        List<String> prefix =
                OwnClock.shiftedBy(offset, machine.root().resolve(service)).commandPrefix();
        Path unit = machine.root().resolve("programs/usher-" + service + ".service");
        Files.writeString(unit, Files.readString(unit).replace("exec ", "exec " + String.join(" ", prefix) + " "));
    }

    private String attemptAnHourSlow(String arguments) throws IOException, InterruptedException {
        OwnClock clock = OwnClock.shiftedBy(Duration.ofHours(-1), machine.root().resolve("command"));
        return machine.attempt(clock.commandPrefix(), arguments, "").output();
    }

    private Instant certificateBegins() throws IOException {
        Path file = new TlsDirectory(machine.root().resolve("var/lib/usher-tls")).apiCertificate();
        return PemFiles.readCertificates(file).get(0).getNotBefore().toInstant();
    }

    private long registrations() throws IOException {
        return machine.log("agent")
                .lines()
                .filter(line -> line.contains("registered incarnation="))
                .count();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(3));
    }
}
