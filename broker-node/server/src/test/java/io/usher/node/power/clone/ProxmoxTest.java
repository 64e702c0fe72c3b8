package io.usher.node.power.clone;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.usher.core.model.power.PowerFailure;
import io.usher.core.model.power.Presence;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverSettings;
import io.usher.node.power.PowerDriver;
import io.usher.node.power.PowerDriver.State;
import io.usher.node.power.clone.ProxmoxMock.Machine;
import io.usher.node.tls.ReloadedTls;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The driver for Proxmox VE against {@link ProxmoxMock}. No real server has confirmed these results. */
class ProxmoxTest {
    private static final Mark MARK = new Mark("main", "lab-001", "0badc0de-0000-4000-8000-000000000001");
    private static final String SEED = "lab-001 usher_" + "x".repeat(CloneOrder.MAX_SEED - 14);
    private static final CloneOrder ORDER = new CloneOrder("9000", MARK, false, SEED);

    private ProxmoxMock pve;
    private DriverSettings.Proxmox settings;
    private CloneDriver clones;
    private PowerDriver power;
    private int id;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        TlsDirectory tls = new TlsDirectory(folder);
        SiteAuthority.found(tls, "pve", "pve1", List.of("localhost"), Instant.now());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {ReloadedTls.key(tls.apiCertificate(), tls.apiKey())}, null, null);
        pve = new ProxmoxMock(context);
        Path token = Files.writeString(folder.resolve("token"), "\uFEFF" + ProxmoxMock.TOKEN + "\r\n");
        settings = new DriverSettings.Proxmox(
                URI.create("https://localhost:" + pve.port()), token, Optional.of(tls.authority()), "usher", "clean");
        clones = new ProxmoxClones(settings);
        power = settings.driver();
        id = Integer.parseInt(clones.machineId(MARK));
    }

    @AfterEach
    void stop() {
        pve.close();
    }

    private static DriverCall call(int machine) {
        return DriverCall.within(Duration.ofMinutes(1), Integer.toString(machine), "lab-001");
    }

    private Machine create() throws Exception {
        assertThat(clones.create(call(id), ORDER)).isTrue();
        return requireNonNull(pve.machines.get(id));
    }

    private long count(String request) {
        return pve.requests.stream().filter(one -> one.matches(request)).count();
    }

    @Test
    void aCloneGetsItsOwnSettingsOnceAndIsDeletedOnlyAfterItHasStopped() throws Exception {
        assertThat(clones.inspect(call(id), MARK)).isEqualTo(Presence.ABSENT);
        pve.result = "WARNINGS: 1";
        create();
        Machine clone = create();

        String serial = Base64.getEncoder().encodeToString(SEED.getBytes(StandardCharsets.UTF_8));
        assertThat(clone.config)
                .containsAllEntriesOf(Map.of("onboot", "0", "protection", "0", "tags", "usher"))
                .containsEntry("net0", "virtio=" + MARK.mac(0) + ",bridge=vmbr0")
                .containsEntry("smbios1", "uuid=" + MARK.uuid() + ",base64=1,serial=" + serial);
        assertThat(count("POST .*/clone.*|PUT .*")).isEqualTo(2);
        assertThat(clones.list(call(9000), Set.of())).containsExactly(Map.entry(Integer.toString(id), MARK.text()));

        power.start(call(id));
        clones.delete(call(id), MARK);
        assertThat(pve.machines).containsOnlyKeys(ProxmoxMock.TEMPLATE);
    }

    @Test
    void aCloneWhoseTaskOutlastsItsCallIsBusyAndCanBeDeletedDespiteInheritedProtection() throws Exception {
        pve.holdsTasks = true;
        FutureTask<Boolean> creation = new FutureTask<>(() -> clones.create(call(id), ORDER));
        new Thread(creation).start();
        await().until(() -> pve.machines.containsKey(id));
        creation.cancel(true);
        assertThat(clones.inspect(call(id), MARK)).isEqualTo(Presence.BUSY);

        pve.holdsTasks = false;
        pve.finishTasks();
        assertThat(clones.inspect(call(id), MARK)).isEqualTo(Presence.OURS);
        clones.delete(call(id), MARK);
        assertThat(clones.inspect(call(id), MARK)).isEqualTo(Presence.ABSENT);
    }

    @Test
    void parallelClonesGetDifferentIds() {
        assertThat(clones.machineId(new Mark("main", "lab-002", "f00dcafe-0000-4000-8000-000000000001")))
                .matches("\\d{7}")
                .isNotEqualTo(clones.machineId(MARK));
    }

    @Test
    void aRecycledIdIsLeftAlone() throws Exception {
        pve.add(id).status = "running";
        PowerDriver guarded = new MarkedMachine(power, clones, MARK);

        assertThat(clones.inspect(call(id), MARK)).isEqualTo(Presence.FOREIGN);
        guarded.stop(call(id));
        assertThatThrownBy(() -> guarded.start(call(id))).hasMessage(PowerFailure.GONE);
        assertThatThrownBy(() -> clones.delete(call(id), MARK)).hasMessageContaining("another machine");
        assertThatThrownBy(() -> clones.create(call(id), ORDER)).hasMessageContaining("another machine");
        assertThat(pve.requests).allMatch(request -> request.startsWith("GET "));
    }

    @Test
    void aMigratedMachineOrADeadNodeIsNeverAbsent() throws Exception {
        Machine clone = create();
        clone.node = "pve2";
        assertThatThrownBy(() -> clones.inspect(call(id), MARK)).hasMessageContaining("status 500");
        clone.listedNode = "pve2";
        pve.deadNodes.add("pve2");
        assertThatThrownBy(() -> clones.inspect(call(id), MARK)).hasMessageContaining("status 595");

        pve.deadNodes.clear();
        power.start(call(id));
        assertThat(power.state(call(id))).isEqualTo(State.ON);
    }

    @Test
    void aProtectedCloneOrOneUnderHaIsNotDeleted() throws Exception {
        Machine clone = create();
        clone.isUnderHa = true;
        assertThatThrownBy(() -> clones.delete(call(id), MARK)).hasMessageContaining("HA");
        clone.isUnderHa = false;
        clone.config.put("protection", "1");
        assertThatThrownBy(() -> clones.delete(call(id), MARK)).hasMessageContaining("protected");
        assertThat(count("DELETE .*")).isZero();
    }

    @Test
    void aPausedMachineIsResumedAndGetsOneShutdownAtATime() throws Exception {
        pve.add(101).status = "paused";

        power.stop(call(101));
        power.stop(call(101));
        assertThat(power.state(call(101))).isEqualTo(State.ON);
        pve.finishTasks();

        assertThat(power.state(call(101))).isEqualTo(State.OFF);
        assertThat(count("POST .*/shutdown.*")).isOne();
    }

    @Test
    void aResetLeavesTheMachineOffAndAFailedTaskIsAFailure() throws Exception {
        pve.add(101).status = "running";
        power.reset(call(101));
        assertThat(power.state(call(101))).isEqualTo(State.OFF);
        assertThat(count("POST .*/snapshot/clean/rollback")).isOne();

        pve.result = "start failed: no space";
        assertThatThrownBy(() -> power.start(call(101))).hasMessageContaining("no space");
    }

    @Test
    void theCheckNamesMissingRightsAndUnsuitableStorage() throws Exception {
        assertThat(clones.check(call(9000), false)).isEmpty();
        pve.storageType = "lvm";
        assertThat(clones.check(call(9000), true)).isEmpty();
        pve.missingRights.addAll(List.of("VM.Clone", "VM.Allocate"));
        pve.add(101);

        assertThat(String.join("\n", clones.check(call(9000), false)))
                .contains(
                        "lacks VM.Clone on /vms/9000",
                        "lacks VM.Allocate on /pool/usher",
                        "local-lvm has no linked clones");
        assertThat(clones.check(call(101), false)).anyMatch(problem -> problem.contains("not a template"));
    }

    @Test
    void theTokenGoesOnlyToAVerifiedServerAndIntoNoError() throws Exception {
        URI byAddress = URI.create("https://127.0.0.1:" + pve.port());
        for (DriverSettings.Proxmox other : List.of(
                new DriverSettings.Proxmox(settings.url(), settings.tokenFile(), Optional.empty(), "usher", "clean"),
                new DriverSettings.Proxmox(byAddress, settings.tokenFile(), settings.ca(), "usher", "clean"))) {
            assertThatThrownBy(() -> other.driver().state(call(9000))).hasMessageContaining("cannot verify");
        }
        assertThat(pve.requests).isEmpty();

        Files.writeString(settings.tokenFile(), "usher@pve!broker=s3cret");
        assertThatThrownBy(() -> power.state(call(9000)))
                .hasMessageContaining("refused")
                .hasMessageNotContaining("s3cret");
        Files.writeString(settings.tokenFile(), "s3cret");
        assertThatThrownBy(() -> power.state(call(9000)))
                .hasMessageContaining("USER@REALM")
                .hasMessageNotContaining("s3cret");
    }
}
