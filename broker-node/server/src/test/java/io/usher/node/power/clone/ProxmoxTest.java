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
import io.usher.node.power.DriverException;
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
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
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

    private Map<String, String> template() {
        return requireNonNull(pve.machines.get(ProxmoxMock.TEMPLATE)).config;
    }

    private List<String> check() throws Exception {
        return clones.check(call(9000), false);
    }

    private static void assertWaits(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        DriverException.class, e -> assertThat(e.isBusy()).isTrue())
                .hasMessageContaining("backup");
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
        assertThat(count("POST .*/clone.*|PUT .*")).isEqualTo(3);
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
        pve.rights.ofToken.removeIf(grant -> grant.privilege().equals("VM.Clone"));
        pve.rights.ofUser.removeIf(grant -> Set.of("VM.Allocate", "SDN.Use").contains(grant.privilege()));
        pve.add(101);

        assertThat(String.join("\n", clones.check(call(9000), false)))
                .contains(
                        "lacks VM.Clone on /vms/9000",
                        "the token or its user lacks VM.Allocate on /pool/usher",
                        "lacks SDN.Use on /sdn/zones/localnetwork/vmbr0",
                        "local-lvm has no linked clones");
        assertThat(clones.check(call(101), false)).anyMatch(problem -> problem.contains("not a template"));
        pve.storageType = "iscsi";
        assertThat(clones.check(call(9000), true)).anyMatch(problem -> problem.contains("cannot create disks"));
    }

    @Test
    void aStoppedMachineThatIsBackedUpIsOffAndCanBeStarted() throws Exception {
        Machine clone = create();
        PowerDriver guarded = new MarkedMachine(power, clones, MARK);
        clone.beginBackup();
        guarded.stop(call(id));
        assertThat(guarded.state(call(id))).isEqualTo(State.OFF);

        guarded.start(call(id));
        clone.endBackup();
        assertThat(clone.status).isEqualTo("running");
    }

    @Test
    void aStartWaitsUntilTheBackupHasLaunchedTheMachine() throws Exception {
        Machine machine = pve.add(101);
        machine.config.put("lock", "backup");
        assertWaits(() -> power.start(call(101)));

        machine.beginBackup();
        power.start(call(101));
        assertThat(machine.status).isEqualTo("running");
    }

    @Test
    void stopsResetsAndDeletionsWaitForABackup() throws Exception {
        Machine clone = create();
        clone.status = "running";
        clone.beginBackup();
        pve.requests.clear();

        assertWaits(() -> power.stop(call(id)));
        for (String status : List.of("running", "prelaunch")) {
            clone.status = status;
            assertWaits(() -> power.reset(call(id)));
            assertWaits(() -> clones.delete(call(id), MARK));
        }
        assertThat(pve.requests).allMatch(request -> request.startsWith("GET "));

        clone.endBackup();
        clones.delete(call(id), MARK);
        assertThat(pve.machines).doesNotContainKey(id);
    }

    @Test
    void aCloneThatIsBackedUpBeforeItHasItsSeedWaits() throws Exception {
        Machine clone = pve.add(id);
        clone.config.putAll(Map.of("description", MARK.text(), "protection", "1"));
        clone.beginBackup();

        assertWaits(() -> clones.create(call(id), ORDER));
        assertWaits(() -> clones.delete(call(id), MARK));
    }

    @Test
    void aRefusedTagDoesNotCostTheSeed() throws Exception {
        pve.allowsTag = tag -> false;

        assertThat(create().config).containsEntry("tags", "gold").containsKey("smbios1");
        assertThat(check()).singleElement().asString().contains("gold", "user-tag-access");
    }

    @Test
    void theCheckNamesDevicesThatTheTokenCannotClone() throws Exception {
        template().putAll(Map.of("usb0", "spice", "usb1", "host=SPICE,usb3=1", "rng0", "source=/dev/urandom"));
        template().putAll(Map.of("cpu", "host", "ide0", "none,media=cdrom"));
        assertThat(check()).isEmpty();

        template().putAll(Map.of("hostpci0", "0000:01:00,pcie=1", "usb0", "host=046d:c52b", "scsi1", "/dev/sdb"));
        template().putAll(Map.of("hostpci1", "pcie=1,mapping=gpu", "usb1", "mapping=key", "rng0", "/dev/hwrng"));
        template().putAll(Map.of("virtiofs0", "share,cache=auto", "cpu", "custom-old", "ide0", "cdrom,media=cdrom"));
        template().put("net1", "virtio=BC:24:11:00:00:02,bridge=vmbr1,tag=20");
        pve.rights.ofToken.removeIf(grant -> grant.privilege().equals("SDN.Use"));
        assertThat(String.join("\n", check()))
                .contains(
                        "hostpci0 is", "usb0 is", "scsi1 is", "ide0 is", "SDN.Use on /sdn/zones/localnetwork/vmbr1/20")
                .contains("Mapping.Use on /mapping/pci/gpu", "/mapping/usb/key", "/mapping/hwrng")
                .contains("/mapping/dir/share", "/mapping/cpu/old");
        pve.release = "8.4";
        assertThat(check()).noneMatch(problem -> problem.contains("/mapping/cpu"));
    }

    @Test
    void theCheckFindsTheUpgradeAtTheFirstBoot() throws Exception {
        for (String drive : List.of("local-lvm:vm-9000-cloudinit", "local:9000/vm-9000-cloudinit.qcow2")) {
            template().put("ide0", drive + ",media=cdrom");
            assertThat(check()).singleElement().asString().contains("qm set 9000 --ciupgrade 0");
        }
        template().put("cicustom", "network=local:snippets/net.yaml,user=local:snippets/user.yaml");
        assertThat(check()).isEmpty();
        template().remove("cicustom");
        template().put("ciupgrade", "0");
        assertThat(check()).isEmpty();
    }

    @Test
    void aRefusedParameterIsNamedWithoutTheSeed() {
        assertThatThrownBy(() -> clones.create(call(id), new CloneOrder("9000", MARK, false, SEED + SEED)))
                .hasMessageContaining("smbios1: too long")
                .hasMessageNotContaining(
                        Base64.getEncoder().encodeToString(SEED.substring(0, 18).getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aVersionThatIsTooOldIsNamed() throws Exception {
        pve.release = "8.1";
        pve.add(101).status = "running";
        assertThatThrownBy(() -> power.reset(call(101))).hasMessageContainingAll("overrule-shutdown", "8.2");
        assertThat(check()).singleElement().asString().contains("8.2");

        pve.release = "10.0";
        assertThat(check()).isEmpty();
    }

    @Test
    void anIdThatTheDatacenterForbidsBelongsToNoMachine() throws Exception {
        pve.idRefusal = "guest ID " + id + " was used before";
        assertThat(clones.inspect(call(id), MARK)).isEqualTo(Presence.ABSENT);
        assertThat(check()).isEmpty();

        pve.idRefusal = "guest ID " + id + " is not below the upper boundary 1000000 of the next-id range";
        assertThat(clones.inspect(call(id), MARK)).isEqualTo(Presence.ABSENT);
        assertThat(check()).singleElement().asString().contains("next-id", "9999999");
    }

    @Test
    void theManualGrantsWhatTheDriverNeedsAndNoMore() throws Exception {
        pve.rights.ofUser.clear();
        pve.rights.ofToken.clear();
        String grant = "";
        for (String line : Files.readAllLines(Path.of("../docs/power-drivers.md"))) {
            String command = line.replaceFirst("^ *pve1# ", "");
            if (command.startsWith("grant() ")) {
                grant = command.replaceFirst(".*\\{ (.*); }", "$1");
            } else {
                pve.rights.run(command.replaceFirst("^grant (\\S+) (\\S+)", grant));
            }
        }
        template().put("hostpci0", "mapping=gpu");

        assertThat(check()).isEmpty();
        create();
        power.start(call(id));
        power.stop(call(id));
        power.reset(call(id));
        clones.delete(call(id), MARK);
        assertThat(pve.rights.unused()).isEmpty();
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
