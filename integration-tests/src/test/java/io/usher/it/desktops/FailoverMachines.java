package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static io.usher.it.desktops.InstalledSite.VIRTUAL_IP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** The broker machines of a site, as they share its virtual IP, fail and return. */
record FailoverMachines(InstalledSite site) {
    static final String SHARED_CA = "/var/lib/usher-gateway/shared-ca.crt";
    static final String UPGRADE = InstalledMachines.HIGH_PRIORITY + "dpkg --install usher.deb";

    /** Returns the machines that have the address, whatever they have reported. */
    List<LabServer> holders() {
        return site.brokers().stream()
                .filter(machine -> machine.type("ip address").contains(VIRTUAL_IP + "/"))
                .toList();
    }

    LabServer holder() {
        return await("one holder")
                .atMost(LIMIT)
                .until(this::holders, found -> found.size() == 1)
                .get(0);
    }

    List<LabServer> except(LabServer one) {
        return site.brokers().stream().filter(machine -> !machine.equals(one)).toList();
    }

    /** Waits until every machine could take over, and makes the holder of the address the primary. */
    LabServer promoteHolder() {
        awaitHealthy();
        LabServer holder = holder();
        holder.type("usher broker promote " + holder.name() + " --timeout 60s");
        return holder;
    }

    void awaitHealthy() {
        site.brokers().forEach(machine -> awaitRank(machine, 1));
        awaitStatus(status -> status.split("SECONDARY", -1).length == 3 && !status.contains("warning: gateway"));
    }

    /** Waits until keepalived is told that the gateway reaches the brokers (1), or does not (0). */
    void awaitRank(LabServer machine, int rank) {
        await(machine.name() + " has rank " + rank)
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(300))
                .until(() -> machine.type("cat /run/usher-virtual-ip/healthy || true")
                        .equals(rank + "\n"));
    }

    /** Waits for an output of 'cluster status', including its warnings. */
    void awaitStatus(Predicate<String> condition) {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() ->
                        assertThat(site.attempt("cluster status").output()).matches(condition));
    }

    /** Takes its link down, so that nothing sends a reset. */
    void unplug(LabServer machine) {
        site.lab().setPort(machine, "down");
    }

    void plugIn(LabServer machine) {
        site.lab().setPort(machine, "up");
    }

    /** As a paused virtual machine: the link stays up, but not even the kernel answers. */
    void freeze(LabServer machine) {
        machine.setFrozen(true);
        site.lab().setPort(machine, "nomaster");
    }

    void thaw(LabServer machine) {
        site.lab().setPort(machine, "master lab");
        machine.setFrozen(false);
    }
}
