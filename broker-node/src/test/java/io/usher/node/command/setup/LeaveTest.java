package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.cli.ExitCode;
import io.usher.node.command.Run;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.config.Address;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine whose site is gone gets out of it, by a command or by a purge of the package. */
class LeaveTest {
    private static final String XRDP = "; port=1\n[globals]\nPort = 3389 ; usual\nmax_bpp=32\n\n[Xorg]\nport=-1\n";

    @TempDir
    private Path root;

    private SampleMachine machine;

    @BeforeEach
    void install() throws IOException {
        machine = new SampleMachine(root);
    }

    @AfterEach
    void end() {
        machine.close();
    }

    @Test
    void aHostLeavesWithoutSystemdAndWithADamagedConfiguration() throws IOException {
        Path settings = moveXrdpAway();
        machine.file("etc/usher/agent.yaml", "host: [");
        Files.delete(root.resolve("run/systemd/system"));

        Run left = usher("host leave --yes");

        assertThat(left.code()).as(left.err()).isEqualTo(ExitCode.DONE);
        assertThat(left.out()).contains("to do  let xrdp accept", "to do  remove this host");
        assertThat(settings).content().contains("port=3389\n").doesNotContain("3390", "security_layer");
        assertThat(usher("host leave --yes").code()).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void aHostThatLeavesLiftsOnlyItsOwnLimitsOnUsers() throws IOException {
        machine.file("etc/usher/agent.yaml", "host: [");
        Path own = machine.file("run/systemd/system/user-.slice.d/11-usher.conf", "[Slice]\n");
        Path other = machine.file("run/systemd/system/user-.slice.d/50-local.conf", "[Slice]\n");

        Run left = usher("host leave --yes");

        assertThat(own).as(left.err()).doesNotExist();
        assertThat(other).exists();
    }

    @Test
    void nothingChangesWhileAServiceRunsWithoutSystemd() throws IOException {
        Path configuration = machine.file("etc/usher/agent.yaml", "host: [");
        Process agent =
                new ProcessBuilder("sh", "-c", "read -r line", "agent", "--config", configuration.toString()).start();
        try {
            await().until(() ->
                    agent.info().arguments().map(List::of).orElse(List.of()).contains("agent"));

            assertThat(usher("host leave --yes").err()).contains("still running, as process " + agent.pid());
            assertThat(configuration).exists();
        } finally {
            agent.destroyForcibly();
        }
    }

    @Test
    void aStoppedBrokerLeavesOnlyByForceAndKeepsItsData() throws IOException {
        foundSite();
        machine.unit("usher-broker.service");
        machine.file("var/lib/usher/log", "new");
        machine.file("var/lib/usher.old/log", "a copy");

        assertThat(usher("broker leave --yes").err()).contains("it is not running", "--force");
        assertThat(root.resolve("var/lib/usher/log")).exists();

        assertThat(usher("broker leave --force --yes").out()).contains("usher broker remove m1");
        assertThat(machine.changes()).containsExactly("disable --now usher-broker.service");
        assertThat(root.resolve("var/lib/usher.old/log")).hasContent("a copy");
        assertThat(root.resolve("var/lib/usher.old.2/log")).hasContent("new");
        assertThat(root.resolve("var/lib/usher-tls")).doesNotExist();
        assertThat(root.resolve("etc/usher/broker.yaml")).doesNotExist();
    }

    @Test
    void aGatewayLeavesWithoutItsSiteAndSaysWhatRemains() throws IOException {
        foundSite();
        new OwnGatewayCertificate(machine.folders(), "m1", Instant.now()).run();
        machine.unit("usher-gateway.service");

        assertThat(usher("gateway leave --yes").out()).contains("key stays valid", "usher gateway remove gateway-m1");
        assertThat(machine.changes()).containsExactly("disable --now usher-gateway.service");
        assertThat(root.resolve("var/lib/usher-gateway")).doesNotExist();
        assertThat(root.resolve("etc/usher/broker.yaml")).exists();
    }

    @Test
    void aPurgeRestoresXrdpAndKeepsLaterChanges() throws Exception {
        Path settings = moveXrdpAway();
        Files.writeString(settings, Files.readString(settings).replace("max_bpp=32", "max_bpp=24"));
        ProcessBuilder postrm = new ProcessBuilder("sh", "src/main/package/deb/postrm", "purge");
        // Without that variable it would purge this machine.
        assertThat(Path.of(postrm.command().get(1))).content().contains("root=${DPKG_ROOT:-}");
        postrm.environment().put("DPKG_ROOT", root.toString());
        postrm.environment().put("PATH", root.resolve("programs") + ":" + System.getenv("PATH"));

        Process purge = postrm.redirectErrorStream(true).start();
        String output = new String(purge.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(purge.waitFor()).as(output).isZero();
        assertThat(settings).hasContent(XRDP.replace("max_bpp=32", "max_bpp=24"));
        assertThat(settings.resolveSibling("xrdp.ini.before-usher")).doesNotExist();
        assertThat(machine.changes()).contains("try-restart xrdp.service");
    }

    private Path moveXrdpAway() throws IOException {
        machine.unit("xrdp.service");
        Path settings = machine.file("etc/xrdp/xrdp.ini", XRDP);
        new XrdpFiles(machine.folders(), machine.programs()).moveAway().run();
        assertThat(settings).content().contains("3390");
        return settings;
    }

    private void foundSite() throws IOException {
        MachineFolders folders = machine.folders();
        new FirstCertificates(folders, "bremen", "m1", List.of("127.0.0.1"), Instant.now()).run();
        String text = new ServiceText(folders).broker("bremen", "m1", new Address("127.0.0.1", 7400), Optional.empty());
        new WrittenConfiguration(folders.configuration(Service.BROKER), "usher site create", text).run();
    }

    private Run usher(String command) {
        return Run.in(Map.of("PATH", root.resolve("programs").toString()), (command + " --root " + root).split(" "));
    }
}
