package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static io.usher.it.desktops.InstalledSite.SHARED_PORTAL;
import static io.usher.it.desktops.InstalledSite.VIRTUAL_IP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an administrator does with the virtual IP, and what can go wrong with it. */
@Stories
@Tag("desktops")
class VirtualIpStories {
    private final InstalledSite site;
    private final FailoverMachines machines;

    VirtualIpStories(InstalledSite site) {
        this.site = site;
        this.machines = new FailoverMachines(site);
    }

    @Test
    void anExistingSiteRemovesAndAddsTheAddress() {
        // Leaves the address in the brokers' ARP tables.
        site.brokers().forEach(machine -> machine.fetchFromPortal("--insecure " + SHARED_PORTAL));
        site.usher("site remove-address --yes");
        for (LabServer machine : site.brokers()) {
            Waiting.until(
                    "keepalived has stopped",
                    LIMIT,
                    () -> Files.notExists(machine.file("/run/usher-virtual-ip/request")));
        }
        assertThat(machines.holders()).isEmpty();

        // A machine that answers nothing but ARP.
        site.host()
                .type("ip address add 10.99.0.101/32 dev eth0 && ip rule add from 10.99.0.101 ipproto tcp blackhole");
        assertThatThrownBy(() -> site.usher("site set-address --virtual-ip 10.99.0.101"))
                .hasMessageContaining("VIRTUAL_IP_IN_USE");
        site.host().type("ip address delete 10.99.0.101/32 dev eth0 && ip rule delete from 10.99.0.101");

        site.usher("site set-address --virtual-ip " + VIRTUAL_IP);
        machines.awaitHealthy();
        machines.holder().fetchFromPortal("--cacert " + FailoverMachines.SHARED_CA + " " + SHARED_PORTAL);
    }

    @Test
    void aNewSiteRefusesAnAddressThatIsTakenOrOutsideTheSubnet() {
        machines.holder();
        String files = site.host().type("ls /etc/usher");

        assertThatThrownBy(() -> site.host().type("usher site create other --virtual-ip " + VIRTUAL_IP))
                .hasMessageContaining("a machine already answers there");
        assertThatThrownBy(() -> site.host().type("usher site create other --virtual-ip 10.98.0.100"))
                .hasMessageContaining("not a host address in the subnets of this machine");

        assertThat(site.host().type("ls /etc/usher")).isEqualTo(files);
    }

    @Test
    void severalHoldersAreReportedWhileTheNetworkDropsVrrp() {
        site.brokers().forEach(machine -> machine.type("ip xfrm policy add proto 112 dir in action block"));
        machines.awaitStatus(status -> status.contains("is held by several gateways"));

        site.brokers().forEach(machine -> machine.type("ip xfrm policy flush"));
        String holder = machines.holder().name();
        machines.awaitStatus(status -> status.contains("held by gateway-" + holder + ";"));
    }

    @Test
    void theAddressLeavesAHungGatewayAndAKilledKeepalived() {
        machines.awaitHealthy();
        LabServer hung = machines.holder();
        hung.type("systemctl kill --signal STOP usher-gateway");
        Waiting.until("the address has moved", LIMIT, () -> !machines.holders().contains(hung));
        hung.type("systemctl kill --signal CONT usher-gateway");

        LabServer next = machines.holder();
        next.type("systemctl kill --signal KILL usher-virtual-ip");
        Waiting.until(
                "the address has moved again", LIMIT, () -> !machines.holders().contains(next));
        machines.awaitHealthy();
    }

    @Test
    void anotherKeepalivedKeepsItsAddress() {
        LabServer holder = machines.holder();
        holder.type("""
                printf '%s\\n' 'vrrp_instance other {' 'interface eth0' 'virtual_router_id 1' \\
                  'virtual_ipaddress {' 10.99.0.102 '}' '}' >/etc/keepalived/keepalived.conf
                systemctl start keepalived
                """);
        Waiting.until(
                "it has its address", LIMIT, () -> holder.type("ip address").contains("10.99.0.102/"));

        assertThat(holder.type("systemctl stop usher-gateway && ip address"))
                .contains("10.99.0.102/")
                .doesNotContain(VIRTUAL_IP);
        holder.type("systemctl start usher-gateway");
        machines.awaitHealthy();

        assertThat(holder.type("ip address && systemctl stop keepalived")).contains("10.99.0.102/");
    }

    /** By multicast, keepalived 2.3 would yield to the gateways' higher priority. */
    @Test
    void aRouterWithTheSameRouterIdKeepsItsAddress() {
        machines.awaitHealthy();
        LabServer holder = machines.holder();
        String routerId = holder.type("awk '{ print $2; exit }' /run/usher-virtual-ip/request")
                .strip();
        LabServer router = site.host();
        site.afterStory(() -> router.type("systemctl stop keepalived && rm /etc/keepalived/keepalived.conf"));

        router.type("""
                printf '%%s\\n' 'vrrp_instance router {' 'version 3' 'interface eth0' 'virtual_router_id %s' \\
                  'advert_int 0.2' 'virtual_ipaddress {' 10.99.0.102 '}' '}' >/etc/keepalived/keepalived.conf
                systemctl start keepalived
                """.formatted(routerId));

        Waiting.until(
                "it has its address", LIMIT, () -> router.type("ip address").contains("10.99.0.102/"));
        assertThat(machines.holders()).containsExactly(holder);
    }

    @Test
    void aStandbyWhoseInterfaceIsDownIsReported() {
        machines.awaitHealthy();
        LabServer holder = machines.holder();
        LabServer standby = site.brokers().stream()
                .filter(machine -> !machine.equals(holder))
                .findFirst()
                .orElseThrow();

        // As keepalived announces it. The lab's machines have one interface, over which the gateway has to report.
        standby.type("echo 'INSTANCE \"usher\" FAULT 100' >/run/usher-virtual-ip/events");
        machines.awaitStatus(status -> status.contains("keepalived is in state FAULT on eth0"));

        standby.type("echo 'INSTANCE \"usher\" BACKUP 100' >/run/usher-virtual-ip/events");
        machines.awaitHealthy();
    }
}
