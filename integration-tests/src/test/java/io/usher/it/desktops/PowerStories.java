package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.util.JsonFormat;
import io.usher.it.fixture.Stories;
import io.usher.proto.v1.GetHostResponse;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostHealth;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Packaged brokers switch real machines on and off, from within the sandbox of their unit. */
@Stories
@Tag("desktops")
class PowerStories {
    private static final String HOLD = Hypervisor.SHARED + "/hold";
    private static final String SEEN = Hypervisor.SHARED + "/seen";

    private final InstalledSite site;
    private final Hypervisor hypervisor;

    PowerStories(InstalledSite site) throws IOException {
        this.site = site;
        hypervisor = site.spare();
        hypervisor.setUp(site.brokers());
        site.usher("pool create elastic");
        site.afterStory(() -> site.usher("pool delete elastic --yes"));
    }

    /** h1 has free seats, so only its health is a reason to start the container. */
    @Test
    void aClickStartsAMachineInPlaceOfABrokenHostAlthoughThePrimaryDies() throws IOException {
        LabUser user = site.newUser();
        addStoppedContainer("office", user);
        stopXrdpOfH1();
        LabServer primary = site.primary();
        hypervisor.server().type("touch " + HOLD);
        RunningScript browser = click(user, "touch /var/tmp/kept; exit");
        browser.awaitOutput("starting");
        until("the container runs", hypervisor::containerRuns);

        primary.type("systemctl kill --signal KILL usher-broker");
        site.afterStory(() -> primary.type("systemctl start usher-broker"));
        hypervisor.server().type("rm " + HOLD);

        browser.awaitSuccess();
        awaitStoppedContainer();
        assertThat(hypervisor.containerHas("/var/tmp/kept"))
                .as("a stop keeps files")
                .isTrue();
    }

    @Test
    void theNextUserGetsACleanMachine() throws IOException {
        LabUser first = site.newUser();
        LabUser next = site.newUser();
        addStoppedContainer("elastic", first, next);
        click(first, "touch /var/tmp/from-first; exit").awaitSuccess();
        awaitStoppedContainer();
        assertThat(hypervisor.containerHas("/var/tmp/from-first")).isTrue();
        site.usher("pool update elastic --reset-after-log-off true --disposable-homes true --yes");

        click(next, "touch /var/tmp/from-next; find /var/tmp -fprint " + SEEN + "; exit")
                .awaitSuccess();

        assertThat(hypervisor.server().file(SEEN))
                .content()
                .contains("from-next")
                .doesNotContain("from-first");
        until("the log-off resets the container", () -> !hypervisor.containerHas("/var/tmp/from-next"));
        awaitOff("vm1");
        assertThat(hypervisor.containerRuns()).isFalse();
    }

    @Test
    void libvirtStartsStopsAndWakesAGuest() throws IOException {
        addStoppedGuest();
        site.usher("host start guest");
        awaitBoot(1);
        stopGuest();

        hypervisor.server().type("virsh start --paused guest");
        site.usher("host start guest");
        awaitBoot(2);
        stopGuest();

        hypervisor.server().type("virsh start guest");
        awaitBoot(3);
        hypervisor.suspendGuest();
        site.usher("host start guest");
        until("the guest is awake", hypervisor::guestRuns);
    }

    /** A guest that got its saved memory back would not boot, and its clean disk would show no boot at all. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void libvirtResetsTheDiskAndTheSavedMemoryOfAGuest(boolean hasOverlay) throws IOException {
        addStoppedGuest();
        if (hasOverlay) {
            hypervisor.replaceSnapshotWithBaseImage();
        }
        site.usher("host reset guest --yes");
        awaitBoot(1);
        hypervisor.server().type("virsh reset guest");
        awaitBoot(2);
        hypervisor.server().type("virsh managedsave guest");

        site.usher("host reset guest --yes");

        awaitBoot(1);
    }

    /** The lab has no network card that could wake its machine. */
    @Test
    void aMagicPacketIsBroadcast() throws IOException {
        addAgentlessHost("pc", "10.99.0.82", "lan:52:54:00:12:34:56");
        int earlier = hypervisor.wakeOnLanPackets().length();

        site.usher("host start pc");

        until(
                "the packet arrives",
                () -> hypervisor.wakeOnLanPackets().substring(earlier).contains("525400123456".repeat(16)));
    }

    private void stopXrdpOfH1() {
        site.host().type("systemctl stop xrdp");
        site.afterStory(() -> {
            site.host().type("systemctl start xrdp");
            until("h1 is back", () -> host("h1").getHealth().getState() == HostHealth.State.STATE_RECOVERING);
        });
    }

    /** The guest has no agent. Nothing has told the site that it is off: the primary has asked libvirt. */
    private void addStoppedGuest() throws IOException {
        hypervisor.createGuest();
        site.afterStory(hypervisor::removeGuest);
        addAgentlessHost("guest", "10.99.0.81", "kvm:" + Hypervisor.GUEST);
        awaitOff("guest");
    }

    private void awaitBoot(int count) {
        until("boot " + count + " of the guest", () -> hypervisor.guestRuns() && hypervisor.bootsOfGuest() == count);
    }

    private void stopGuest() {
        site.usher("host stop guest --wait 2m");
        assertThat(hypervisor.guestRuns()).isFalse();
    }

    private void addAgentlessHost(String id, String address, String machine) {
        site.usher("host add " + address + " --id " + id + " --agentless --pool elastic");
        site.afterStory(() -> site.usher("host remove " + id + " --yes"));
        site.usher("host update " + id + " --machine " + machine);
    }

    /** The users also have accounts on h1, which checks their passwords while the container is off. */
    private void addStoppedContainer(String pool, LabUser... users) {
        hypervisor.createContainer();
        site.afterStory(hypervisor::removeContainer);
        for (LabUser user : users) {
            hypervisor.typeInContainer(InstalledSite.commandToAdd(user));
        }
        hypervisor.typeInContainer("systemctl enable --now systemd-networkd{,-wait-online} xrdp"
                + " && usher host join " + site.newHostToken() + " --pool " + pool);
        site.afterStory(() -> site.usher("host remove vm1 --yes"));
        site.usher("resource create on-demand --pool " + pool);
        site.afterStory(() -> site.usher("resource delete on-demand --yes"));
        site.usher("host update vm1 --machine box:" + Hypervisor.CONTAINER);
        assertThatALoginHoldsAStop(users[0]);
        // Until there is a snapshot, the driver refuses to touch the container.
        hypervisor.server().type("machinectl poweroff " + Hypervisor.CONTAINER);
        until("the container is off", () -> !hypervisor.containerRuns());
        hypervisor.takeSnapshotOfContainer();
        site.usher("host stop vm1");
        site.usher("pool update " + pool + " --auto-power true --min-running-hosts 0 --spare-seats 0 --stop-delay 1s");
        site.afterStory(() -> site.usher("pool update " + pool + " --auto-power false --stop-delay 15m"));
        awaitOff("vm1");
    }

    /** The login goes through PAM to logind, as one by SSH or at the screen does. */
    private void assertThatALoginHoldsAStop(LabUser user) {
        hypervisor.typeInContainer("systemd-run --unit terminal -p PAMName=login -E XDG_SESSION_CLASS=user"
                + " -E XDG_SESSION_TYPE=tty --uid " + user.name() + " sleep infinity");
        until(
                "the login is shown",
                () -> site.usher("host list")
                        .lines()
                        .anyMatch(line -> line.startsWith("vm1 ") && line.contains("(1 logged in)")));
        assertThat(site.attempt("host stop vm1").output()).contains("a user is logged in");
        hypervisor.typeInContainer("loginctl terminate-user " + user.name());
        until("the login has ended", () -> host("vm1").getLoad().getLogins() == 0);
    }

    /** @param line has no characters that need the shift key */
    private RunningScript click(LabUser user, String line) throws IOException {
        return site.startBrowser("on-demand.mjs", site.portal(0), user.name(), user.password(), line);
    }

    private void awaitStoppedContainer() {
        until("the container stops after the log-off", () -> !hypervisor.containerRuns());
        awaitOff("vm1");
    }

    private void awaitOff(String host) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() ->
                        assertThat(host(host).getPower().getState().name()).isEqualTo("STATE_OFF"));
    }

    private Host host(String id) throws Exception {
        GetHostResponse.Builder response = GetHostResponse.newBuilder();
        JsonFormat.parser().merge(site.usher("host get " + id + " -o json"), response);
        return response.getHost();
    }

    private static void until(String what, Callable<Boolean> condition) {
        await(what).atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).until(condition);
    }
}
