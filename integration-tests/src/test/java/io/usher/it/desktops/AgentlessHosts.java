package io.usher.it.desktops;

import static io.usher.it.desktops.TrialSite.LIMIT;

import io.usher.it.client.Endpoint;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.node.pki.Authority;
import io.usher.node.pki.PemFiles;
import io.usher.proto.v1.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Two real RDP servers without anything of Usher, which have the pool and the resource "agentless".
 *
 * @param gateway the machine of the gateway that is responsible for them
 * @param ca which that gateway trusts
 */
record AgentlessHosts(DesktopHost xrdp, DesktopHost shadow, DesktopHost gateway, Authority ca) {
    static final int XRDP_COLOUR = 0x802080;
    static final int SHADOW_COLOUR = 0xc02020;
    static final int AGENT_CHECK_PORT = 3333;
    static final String MONITORING = "127.0.0.1:7489";
    private static final String CA_FILE = "hosts-ca.crt";

    static AgentlessHosts addTo(HostLab lab) {
        TrialSite site = lab.site();
        DesktopHost xrdp = lab.machines().addHost("xrdp", AgentlessHosts::listenOnTheNetwork);
        DesktopHost shadow = withShadowServer(lab.machines().addHost("shadow"));
        site.run("pool create agentless --counters=sessions");
        site.run("resource create agentless --pool=agentless");
        // No story cuts h1 off from the brokers.
        Authority ca = startGateway(lab.h1(), lab.cluster());
        site.run("site config set windows-exporter.pools=agentless --from-file windows-exporter.ca="
                + lab.h1().log(CA_FILE));

        site.run("host add " + xrdp.address() + ":" + DesktopHost.SESSION_PORT
                + " --id=xrdp --pool=agentless --agentless");
        site.run("host add " + shadow.endpoint() + " --id=shadow --pool=agentless --agentless");
        for (DesktopHost host : List.of(xrdp, shadow)) {
            site.awaitHost(host, "is up", found -> found.getState() == Host.State.STATE_UP);
        }
        return new AgentlessHosts(xrdp, shadow, lab.h1(), ca);
    }

    private static void listenOnTheNetwork(HostFiles files) {
        files.removeSessionHelper();
        Path file = files.directory().resolve("etc/xrdp/xrdp.ini");
        try {
            files.setBackground("#%06x".formatted(XRDP_COLOUR));
            Files.writeString(file, Files.readString(file).replace("port=tcp://127.0.0.1:", "port="));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot change " + file, e);
        }
    }

    private static DesktopHost withShadowServer(DesktopHost host) {
        host.start("shadow", List.of("sh", "-c", """
                export DISPLAY=:5 HOME=/tmp
                Xvfb :5 -screen 0 800x600x24 -nolisten tcp -noreset &
                until xsetroot -solid '#%06x'; do sleep 0.1; done
                exec "$(command -v freerdp-shadow-cli || command -v freerdp-shadow-cli3)" /port:%d -auth
                """.formatted(SHADOW_COLOUR, DesktopHost.DOOR_PORT)));
        Waiting.until("the shadow server listens", LIMIT, () -> host.isListening(DesktopHost.DOOR_PORT));
        return host;
    }

    private static Authority startGateway(DesktopHost machine, TestCluster cluster) {
        Authority ca = Authority.create("Hosts", Instant.now(), Duration.ofDays(1));
        Path caFile = machine.log(CA_FILE);
        try {
            PemFiles.writeCertificate(caFile, ca.credentials().certificate());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + caFile, e);
        }
        machine.start(
                "gateway",
                List.of(
                        Installation.ofThisBuild().home().resolve("bin/usher").toString(),
                        "gateway",
                        "--ports=" + machine.gateway() + "=agentless",
                        "--agentless-hosts-listen=" + machine.address() + ":3392",
                        "--agentless-hosts-check-port=" + AGENT_CHECK_PORT,
                        "--agentless-hosts-ca=" + caFile,
                        "--monitoring-listen=" + MONITORING,
                        "--brokers="
                                + cluster.endpoints().stream()
                                        .map(Endpoint::address)
                                        .collect(Collectors.joining(","))));
        Waiting.until("the gateway listens", LIMIT, () -> machine.isListening(DesktopHost.GATEWAY_PORT));
        return ca;
    }
}
