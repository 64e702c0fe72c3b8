package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.util.JsonFormat;
import io.usher.it.browser.BrowserScript;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.OsProcess;
import io.usher.proto.v1.GetHostResponse;
import io.usher.proto.v1.Host;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Packaged brokers switch real machines on and off, from within the sandbox of their unit.
 *
 * @param office a host that stays on, and checks the passwords of users
 */
record PowerStory(DesktopLab lab, List<LabServer> brokers, LabServer office, Hypervisor hypervisor) {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String PASSWORD = "On-demand-7";
    private static final String ADD_USERS = "for user in dave erin; do useradd --create-home --shell /bin/bash $user"
            + " && echo $user:" + PASSWORD + " | chpasswd; done";
    private static final String HOLD = Hypervisor.SHARED + "/hold";
    private static final String SEEN = Hypervisor.SHARED + "/seen";

    void tell(String portal) throws Exception {
        hypervisor.setUp(brokers);
        office.type(ADD_USERS);
        aContainerJoinsAndIsStopped();
        aClickStartsItAlthoughThePrimaryDies(portal);
        theNextUserGetsItClean(portal);
        libvirtStartsStopsAndResetsAGuest();
        aMagicPacketIsBroadcast();
        usher("resource delete on-demand --yes");
        hypervisor.tearDown();
    }

    private void aContainerJoinsAndIsStopped() {
        String token = usher("token create host").replaceFirst("(?s).*?(usher_\\S+).*", "$1");
        hypervisor.typeInContainer(ADD_USERS + " && systemctl enable --now systemd-networkd{,-wait-online} xrdp"
                + " && usher host join " + token + " --pool elastic");
        usher("resource create on-demand --pool elastic");
        usher("host update vm1 --machine box:" + Hypervisor.CONTAINER);
        // Until there is a snapshot, the driver refuses to touch the container.
        hypervisor.server().type("machinectl poweroff " + Hypervisor.CONTAINER);
        until("the container is off", () -> !hypervisor.containerRuns());
        hypervisor.takeSnapshotOfContainer();
        usher("host stop vm1");
        usher("pool update elastic --auto-power true --min-running-hosts 0 --spare-seats 0 --stop-delay 1s");
        usher("pool create guests");
        usher("host add 10.99.0.81 --id guest --agentless --pool guests");
        usher("host update guest --machine kvm:" + Hypervisor.GUEST);
        awaitOff("vm1");
    }

    private void aClickStartsItAlthoughThePrimaryDies(String portal) throws Exception {
        LabServer primary = MachineChanges.primary(brokers, usher("cluster status"));
        hypervisor.server().type("touch " + HOLD);
        OsProcess browser = click(portal, "dave", "touch /var/tmp/from-dave; exit");
        until("the portal says that it is starting", () -> printed("dave").contains("starting"));
        until("the container runs", hypervisor::containerRuns);

        primary.type("systemctl kill --signal KILL usher-broker");
        hypervisor.server().type("rm " + HOLD);

        assertThat(browser.awaitEnd(LIMIT)).as(printed("dave")).isZero();
        until("the container stops after the log-off", () -> !hypervisor.containerRuns());
        awaitOff("vm1");
        assertThat(hypervisor.containerHas("/var/tmp/from-dave"))
                .as("a stop keeps files")
                .isTrue();
    }

    private void theNextUserGetsItClean(String portal) throws Exception {
        usher("pool update elastic --reset-after-log-off true");

        OsProcess browser = click(portal, "erin", "touch /var/tmp/from-erin; find /var/tmp -fprint " + SEEN + "; exit");

        assertThat(browser.awaitEnd(LIMIT)).as(printed("erin")).isZero();
        assertThat(hypervisor.server().file(SEEN))
                .content()
                .contains("from-erin")
                .doesNotContain("from-dave");
        until("the log-off resets the container", () -> !hypervisor.containerHas("/var/tmp/from-erin"));
        awaitOff("vm1");
        assertThat(hypervisor.containerRuns()).isFalse();
    }

    /** The guest has no agent. Nothing has told the site that it is off: the primary has asked libvirt. */
    private void libvirtStartsStopsAndResetsAGuest() {
        awaitOff("guest");

        usher("host start guest");
        until("the guest has booted", () -> hypervisor.guestRuns() && hypervisor.bootsOfGuest() == 1);

        usher("host stop guest --wait 2m");
        assertThat(hypervisor.guestRuns()).isFalse();

        usher("host start guest");
        until("the guest has booted again", () -> hypervisor.bootsOfGuest() == 2);

        usher("host reset guest --yes");
        until("the guest has booted from its snapshot", () -> hypervisor.guestRuns() && hypervisor.bootsOfGuest() == 1);
    }

    /** The lab has no network card that could wake its machine. */
    private void aMagicPacketIsBroadcast() {
        usher("host add 10.99.0.82 --id pc --agentless --pool guests");
        usher("host update pc --machine lan:52:54:00:12:34:56");

        usher("host start pc");

        until("the packet arrives", () -> hypervisor.wakeOnLanPackets().contains("525400123456".repeat(16)));
    }

    /** @param line has no characters that need the shift key */
    private OsProcess click(String portal, String user, String line) throws Exception {
        Files.deleteIfExists(log(user));
        return OsProcess.start(
                "browser",
                BrowserScript.command(lab.intoClientNetwork(), "on-demand.mjs", portal, user, PASSWORD, line),
                log(user));
    }

    private static Path log(String user) {
        return Path.of("target", "on-demand-" + user + "-browser.log");
    }

    private static String printed(String user) throws Exception {
        return Files.readString(log(user));
    }

    private void awaitOff(String host) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() ->
                        assertThat(host(host).getPower().getState().name()).isEqualTo("STATE_OFF"));
    }

    private Host host(String id) throws Exception {
        GetHostResponse.Builder response = GetHostResponse.newBuilder();
        JsonFormat.parser().merge(usher("host get " + id + " -o json"), response);
        return response.getHost();
    }

    private static void until(String what, Callable<Boolean> condition) {
        await(what).atMost(LIMIT).pollInterval(Duration.ofMillis(250)).until(condition);
    }

    private String usher(String command) {
        Path program = Installation.ofThisBuild().home().resolve("bin/usher");
        return lab.typeOnClient(program + " " + command + " --timeout 60s");
    }
}
