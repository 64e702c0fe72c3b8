package io.usher.node.gateway.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.usher.core.model.AddressRange;
import io.usher.node.config.Address;
import io.usher.node.config.option.ConfigurationException;
import io.usher.node.config.option.MachineChecks;
import io.usher.node.config.option.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a gateway is started with. */
class GatewayConfigurationTest {

    private static GatewayConfig config(Map<String, String> flags) {
        return new GatewayConfiguration()
                .load(new Sources(Optional.empty(), Map.of(), flags))
                .config();
    }

    private static List<String> complaints(Map<String, String> flags) {
        return catchThrowableOfType(ConfigurationException.class, () -> config(flags))
                .complaints();
    }

    @Test
    void needsNothingButAPortWithWhatClientsGetThere() {
        GatewayConfig config = config(Map.of("ports", "0.0.0.0:3389=office"));

        assertThat(config.ports()).containsExactly(new PublishedPort(new Address("0.0.0.0", 3389), "office"));
        assertThat(config.brokers()).containsExactly(new Address("127.0.0.1", 7400));
        assertThat(config.users()).isEqualTo(new GatewayConfig.Users(false, 100));
        assertThat(config.tls()).isEmpty();
    }

    @Test
    void refusesPortsThatLeadNowhereOrAreThereTwice() {
        assertThat(complaints(Map.of("ports", "0.0.0.0:3389")))
                .containsExactly("--ports: ports[0]: expected host:port=resource, such as 0.0.0.0:3389=office, found"
                        + " '0.0.0.0:3389'");
        assertThat(complaints(Map.of("ports", "[]")))
                .containsExactly("--ports: ports: expected at least one port, found none");
        assertThat(complaints(Map.of("ports", "0.0.0.0:3389=office,0.0.0.0:3389=lab")))
                .containsExactly("--ports: ports: expected each address once, found '0.0.0.0:3389' twice");
    }

    @Test
    void listensToLoadBalancersThatAreNamed() {
        GatewayConfig config =
                config(Map.of("ports", "0.0.0.0:3389=office", "clients.balancers", "10.0.0.5,10.1.0.0/24"));

        assertThat(config.clients())
                .isEqualTo(new GatewayConfig.Clients(
                        false, List.of(new AddressRange("10.0.0.5"), new AddressRange("10.1.0.0/24"))));
        assertThat(complaints(Map.of("ports", "0.0.0.0:3389=office", "clients.balancers", "balancer.example")))
                .containsExactly("--clients-balancers: clients.balancers[0]: expected an address or a network, such as"
                        + " 10.0.0.5 or 10.1.0.0/24, found 'balancer.example'");
    }

    @Test
    void tellsItsMetricsOnThisMachineAloneAndAtAPortOfTheirOwn() {
        String ports = "127.0.0.1:3389=office";

        assertThat(config(Map.of("ports", ports)).monitoring()).isEmpty();
        assertThat(config(Map.of("ports", ports, "monitoring.listen", "127.0.0.1:7481"))
                        .monitoring())
                .contains(new Address("127.0.0.1", 7481));
        assertThat(complaints(Map.of("ports", ports, "monitoring.listen", "10.0.0.1:7481")))
                .containsExactly("--monitoring-listen: monitoring.listen: expected a loopback address, such as"
                        + " 127.0.0.1:7481, found '10.0.0.1:7481'");
        assertThat(complaints(Map.of("ports", ports, "monitoring.listen", "127.0.0.1:3389")))
                .containsExactly("--monitoring-listen: monitoring.listen: 127.0.0.1:3389 is taken by ports,"
                        + " 127.0.0.1:3389; choose another port for one of them");
    }

    @Test
    void configCheckNamesAnUnusableCaOfAgentlessHosts(@TempDir Path folder) throws IOException {
        Path ca = folder.resolve("ca.crt");
        Map<String, String> flags = Map.of(
                "ports", "127.0.0.1:3389=office",
                "agentless-hosts.listen", "127.0.0.1:3391",
                "agentless-hosts.ca", ca.toString());
        assertThat(complaints(flags)).singleElement().asString().contains("agentless-hosts.ca", "none at " + ca);

        Files.writeString(ca, "text");
        GatewayConfiguration configuration = new GatewayConfiguration();
        var loaded = configuration.load(new Sources(Optional.empty(), Map.of(), flags));

        assertThatThrownBy(() -> MachineChecks.require(configuration, List.of(loaded.settings()), Instant.now()))
                .hasMessageContainingAll("agentless-hosts.ca", ca.toString());
    }

    @Test
    void refusesBrokersBeyondLoopbackWithoutTls() {
        assertThat(complaints(Map.of("ports", "0.0.0.0:3389=office", "brokers", "127.0.0.1:7400,broker2:7400")))
                .containsExactly("--brokers: brokers: broker2:7400 is not a loopback address, so TLS is required;"
                        + " set tls.certificate, tls.key and tls.ca");
        assertThat(complaints(Map.of("ports", "0.0.0.0:3389=office", "tls.ca", "/nowhere/ca.crt")))
                .contains("--tls-ca: tls.ca: needs tls.certificate and tls.key, too; set them, or remove it")
                .anyMatch(complaint -> complaint.contains("none at " + Path.of("/nowhere/ca.crt")));
    }
}
