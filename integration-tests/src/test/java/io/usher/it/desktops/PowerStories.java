package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.util.JsonFormat;
import io.usher.it.fixture.Stories;
import io.usher.proto.v1.GetHostResponse;
import io.usher.proto.v1.Host;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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

    @Test
    void aClickStartsAMachineAlthoughThePrimaryDies() throws IOException {
        LabUser user = site.newUser();
        addStoppedContainer(user);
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
    @Tag("release")
    void theNextUserGetsACleanMachine() throws IOException {
        LabUser first = site.newUser();
        LabUser next = site.newUser();
        addStoppedContainer(first, next);
        click(first, "touch /var/tmp/from-first; exit").awaitSuccess();
        awaitStoppedContainer();
        assertThat(hypervisor.containerHas("/var/tmp/from-first")).isTrue();
        site.usher("pool update elastic --reset-after-log-off true");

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

    /** The guest has no agent. Nothing has told the site that it is off: the primary has asked libvirt. */
    @Test
    @Tag("release")
    void libvirtStartsStopsAndResetsAGuest() throws IOException {
        hypervisor.createGuest();
        site.afterStory(hypervisor::removeGuest);
        addAgentlessHost("guest", "10.99.0.81", "kvm:" + Hypervisor.GUEST);
        awaitOff("guest");

        site.usher("host start guest");
        until("the guest has booted", () -> hypervisor.guestRuns() && hypervisor.bootsOfGuest() == 1);

        site.usher("host stop guest --wait 2m");
        assertThat(hypervisor.guestRuns()).isFalse();

        site.usher("host start guest");
        until("the guest has booted again", () -> hypervisor.bootsOfGuest() == 2);

        site.usher("host reset guest --yes");
        until("the guest has booted from its snapshot", () -> hypervisor.guestRuns() && hypervisor.bootsOfGuest() == 1);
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

    private void addAgentlessHost(String id, String address, String machine) {
        site.usher("host add " + address + " --id " + id + " --agentless --pool elastic");
        site.afterStory(() -> site.usher("host remove " + id + " --yes"));
        site.usher("host update " + id + " --machine " + machine);
    }

    /** The users also have accounts on h1, which checks their passwords while the container is off. */
    private void addStoppedContainer(LabUser... users) {
        hypervisor.createContainer();
        site.afterStory(hypervisor::removeContainer);
        for (LabUser user : users) {
            hypervisor.typeInContainer(InstalledSite.commandToAdd(user));
        }
        hypervisor.typeInContainer("systemctl enable --now systemd-networkd{,-wait-online} xrdp"
                + " && usher host join " + site.newHostToken() + " --pool elastic");
        site.afterStory(() -> site.usher("host remove vm1 --yes"));
        site.usher("resource create on-demand --pool elastic");
        site.afterStory(() -> site.usher("resource delete on-demand --yes"));
        site.usher("host update vm1 --machine box:" + Hypervisor.CONTAINER);
        assertThatALoginHoldsAStop(users[0]);
        // Until there is a snapshot, the driver refuses to touch the container.
        hypervisor.server().type("machinectl poweroff " + Hypervisor.CONTAINER);
        until("the container is off", () -> !hypervisor.containerRuns());
        hypervisor.takeSnapshotOfContainer();
        site.usher("host stop vm1");
        site.usher("pool update elastic --auto-power true --min-running-hosts 0 --spare-seats 0 --stop-delay 1s");
        awaitOff("vm1");
    }

    /** The login goes through PAM to logind, as one by SSH or at the screen does. */
    private void assertThatALoginHoldsAStop(LabUser user) {
        hypervisor.typeInContainer("systemd-run --unit terminal -p PAMName=login -E XDG_SESSION_CLASS=user"
                + " -E XDG_SESSION_TYPE=tty --uid " + user.name() + " sleep infinity");
        until("the login is shown", () -> site.usher("host list --pool elastic").contains("(1 logged in)"));
        assertThat(site.usher("host stop vm1 2>&1 || true")).contains("a user is logged in");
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
        await(what).atMost(LIMIT).pollInterval(Duration.ofMillis(250)).until(condition);
    }
}
