package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.Host;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RdpDownloadsTest {

    @Test
    void aFileHasTheDnsNameOfAnAgentlessHostAndForNlaTheDomain(@TempDir Path folder) throws Exception {
        try (PortalFixture portal = new PortalFixture(folder, tls -> "windows: {domain: corp.example}")) {
            List<Host> hosts = portal.site.agentlessHosts;
            hosts.add(host("another", "another.corp.example:3389", true));
            assertThat(file(portal, "vera")).contains("full address:s:h1", "username:s:vera");

            hosts.add(host("h1", "win1.corp.example:3389", true));
            assertThat(file(portal, "vera"))
                    .contains("full address:s:win1.corp.example", "username:s:corp.example\\vera");
            assertThat(file(portal, "vera@acme.example")).contains("username:s:vera@acme.example");

            hosts.set(1, host("h1", "[::1]:3389", false));
            assertThat(file(portal, "vera")).contains("full address:s:h1", "username:s:vera");
        }
    }

    private static Host host(String id, String address, boolean usesNla) {
        Host.Builder host = Host.newBuilder().setName("hosts/" + id).setAgentlessAddress(address);
        host.getTrustBuilder().getTrustedBuilder().setNla(usesNla);
        return host.build();
    }

    private static List<String> file(PortalFixture portal, String user) throws Exception {
        var request = portal.post("/api/rdp-file", portal.cookieOf(user), JsonObject.of("resource", "office"));
        return new JsonObject(portal.send(request).body())
                .getString("file")
                .lines()
                .toList();
    }
}
