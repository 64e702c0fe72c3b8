package io.usher.node.power.clone;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.usher.core.Broker;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.Presence;
import io.usher.node.broker.KeptFiles;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverProgram;
import io.usher.node.power.DriverSettings;
import io.usher.node.tls.ReloadedTls;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hypervisors keep the marks that release 1.0.0 gave to clones. These are of the personal desktop in its backup. */
class KeptCloneTest {
    private static final KeptFiles KEPT = KeptFiles.RELEASE_E6B79FCB;
    private static final String HOST = "own-001";

    @TempDir
    private Path folder;

    private Mark mark;
    private String machine;
    private CloneOrder order;

    @BeforeEach
    void readTheBackup() throws IOException {
        CloneIdentity identity = Broker.restore(KEPT.backup())
                .view()
                .host(new HostId(HOST))
                .flatMap(Host::cloned)
                .orElseThrow()
                .identity()
                .orElseThrow();
        mark = new Mark("harbour", HOST, identity.uuid());
        machine = identity.machine().id();
        order = new CloneOrder("image", mark, true, KEPT.seed());
    }

    private static DriverCall call(String id) {
        return DriverCall.within(Duration.ofMinutes(1), id, HOST);
    }

    private static CloneDriver script(String text, Path file) {
        return CloneDriver.of(new DriverSettings.Script(List.of("sh", "-c", text, file.toString())))
                .orElseThrow();
    }

    @Test
    void recognizesTheMarkThatAScriptHasStored() throws Exception {
        CloneDriver driver = script("sed -n 's/^mark=//p' \"$0\"", KEPT.file("clone/script-input.txt"));

        assertThat(driver.inspect(call(machine), mark)).isEqualTo(Presence.OURS);
    }

    @Test
    void givesAScriptTheSameInput() throws Exception {
        Path seen = folder.resolve("seen");

        script("cat >\"$0\"", seen).create(call(machine), order);

        assertThat(Files.readAllLines(seen)).containsAll(Files.readAllLines(KEPT.file("clone/script-input.txt")));
    }

    @Test
    void recognizesALibvirtDomain() throws Exception {
        LibvirtDomain domain = new LibvirtDomain(Files.readString(KEPT.file("clone/libvirt.xml")));

        assertThat(mark.judge(domain.mark())).isEqualTo(Presence.OURS);
        assertThat(Mark.isOfSite(domain.mark(), "harbour")).isTrue();
        assertThat(domain.name()).isEqualTo(machine);
        assertThat(domain.pools()).containsExactly("default");
    }

    @Test
    void finishesAndDeletesALibvirtDomainWhoseVolumeHasNoEnding() throws Exception {
        Path volumes = Files.createFile(folder.resolve("volumes"));
        String virsh = """
                case $2 in
                  list) echo %s ;;
                  dumpxml) cat "$0" ;;
                  domstate) echo shut off ;;
                  vol-pool) echo default ;;
                  vol-list) cat "$1" ;;
                  vol-clone) echo "${5#--newname=}" >"$1" ;;
                  vol-delete) sed -i "/^${4#--vol=}$/d" "$1" ;;
                esac""".formatted(mark.uuid());
        CloneDriver driver = new LibvirtClones(new DriverProgram(
                List.of("sh", "-c", virsh, KEPT.file("clone/libvirt.xml").toString(), volumes.toString())));

        driver.create(call(machine), order);
        assertThat(volumes).hasContent(mark.uuid() + "-vda");

        driver.delete(call(machine), mark);
        assertThat(volumes).isEmptyFile();
    }

    @Test
    void givesALibvirtDomainTheSameSerialNumberAndMacAddresses() throws Exception {
        String template = "<domain><devices><interface type='bridge'/><interface type='bridge'/></devices></domain>";
        String[] parts = {
            "<smbios mode=\"sysinfo\"/>",
            "<sysinfo type=\"smbios\"><system><entry name=\"serial\">" + KEPT.seed() + "</entry></system></sysinfo>",
            "<mac address=\"" + mark.mac(0) + "\"/>",
            "<mac address=\"" + mark.mac(1) + "\"/>"
        };

        assertThat(KEPT.file("clone/libvirt.xml")).content().contains(parts);
        assertThat(new LibvirtDomain(template).toClone(machine, order, List.of()))
                .contains(parts);
    }

    @Test
    void recognizesAndDeletesAProxmoxMachineAndCreatesTheSameAgain() throws Exception {
        JsonObject kept = KEPT.json("clone/proxmox.json").getAsJsonObject();
        int id = kept.get("vmid").getAsInt();
        DriverCall call = call(Integer.toString(id));
        TlsDirectory tls = new TlsDirectory(folder);
        try (ProxmoxMock pve = proxmox(tls)) {
            CloneDriver driver = new ProxmoxClones(new DriverSettings.Proxmox(
                    URI.create("https://localhost:" + pve.port()),
                    Files.writeString(folder.resolve("token"), ProxmoxMock.TOKEN),
                    Optional.of(tls.authority()),
                    "usher",
                    "clean"));
            Map<String, String> config = pve.add(id).config;
            kept.getAsJsonObject("config").asMap().forEach((key, value) -> config.put(key, value.getAsString()));

            assertThat(driver.inspect(call, mark)).isEqualTo(Presence.OURS);
            assertThat(driver.list(call, Set.of())).containsValue(mark.text());
            driver.delete(call, mark);
            assertThat(pve.machines).doesNotContainKey(id);

            driver.create(call, new CloneOrder("9000", mark, false, KEPT.seed()));
            assertThat(requireNonNull(pve.machines.get(id)).config).containsAllEntriesOf(config);
        }
    }

    private static ProxmoxMock proxmox(TlsDirectory tls) throws Exception {
        SiteAuthority.found(tls, "pve", "pve1", List.of("localhost"), Instant.now());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {ReloadedTls.key(tls.apiCertificate(), tls.apiKey())}, null, null);
        return new ProxmoxMock(context);
    }
}
