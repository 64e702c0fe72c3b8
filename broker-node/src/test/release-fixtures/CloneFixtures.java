package io.usher.node.power.clone;

import com.google.gson.GsonBuilder;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverSettings;
import io.usher.node.tls.ReloadedTls;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

/**
 * Writes what libvirt and Proxmox VE would hold for the clone whose order a script has received. Arguments: the folder
 * with {@code script-input.txt}, and a temporary folder.
 */
final class CloneFixtures {

    private static final String TEMPLATE = """
            <domain type='kvm'>
              <name>image</name>
              <os><type>hvm</type></os>
              <devices>
                <disk type='file' device='disk'>
                  <driver type='raw'/><source file='/images/image.img'/><target dev='vda'/>
                </disk>
                <interface type='bridge'/>
                <interface type='bridge'/>
              </devices>
            </domain>
            """;

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        Properties input = new Properties();
        input.load(Files.newBufferedReader(folder.resolve("script-input.txt")));
        String[] parts = input.getProperty("mark").split(":");
        Mark mark = new Mark(parts[1], parts[2], parts[3]);
        CloneOrder order = new CloneOrder("9000", mark, false, input.getProperty("seed"));

        String name = CloneDriver.of(new DriverSettings.Libvirt("test:///default", "clean"))
                .orElseThrow()
                .machineId(mark);
        Files.writeString(
                folder.resolve("libvirt.xml"),
                new LibvirtDomain(TEMPLATE).toClone(name, order, List.of("default")) + "\n");
        writeProxmox(order, folder.resolve("proxmox.json"), Path.of(arguments[1]));
    }

    private static void writeProxmox(CloneOrder order, Path file, Path work) throws Exception {
        TlsDirectory tls = new TlsDirectory(work);
        SiteAuthority.found(tls, "pve", "pve1", List.of("localhost"), Instant.now());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {ReloadedTls.key(tls.apiCertificate(), tls.apiKey())}, null, null);
        try (ProxmoxMock pve = new ProxmoxMock(context)) {
            CloneDriver clones = new ProxmoxClones(new DriverSettings.Proxmox(
                    URI.create("https://localhost:" + pve.port()),
                    Files.writeString(work.resolve("token"), ProxmoxMock.TOKEN),
                    Optional.of(tls.authority()),
                    "usher",
                    "clean"));
            String id = clones.machineId(order.mark());
            clones.create(DriverCall.within(Duration.ofMinutes(1), id, order.mark().host()), order);
            Map<String, Object> machine = Map.of("vmid", id, "config", pve.machines.get(Integer.parseInt(id)).config);
            Files.writeString(
                    file, new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create().toJson(machine) + "\n");
        }
    }
}
