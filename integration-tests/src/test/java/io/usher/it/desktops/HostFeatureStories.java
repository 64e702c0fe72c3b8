package io.usher.it.desktops;

import static io.usher.it.desktops.HostLab.ALICE;
import static io.usher.it.desktops.HostLab.BOB;
import static io.usher.it.desktops.TrialSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.desktops.TrialSite.Desktop;
import io.usher.it.fixture.Stories;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.LogonControl;
import io.usher.proto.v1.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tries each feature that involves a host once on real xrdp with xfreerdp. Their rules are tested elsewhere, against
 * simulated hosts. Unless a test says otherwise, new sessions go to h1.
 */
@Stories
@Tag("desktops")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class HostFeatureStories {
    private final TestCluster cluster;
    private final DesktopLab lab;
    private final TrialSite site;
    private final DesktopHost h1;
    private final DesktopHost h2;

    HostFeatureStories(HostLab hosts) {
        cluster = hosts.cluster();
        lab = hosts.machines();
        site = hosts.site();
        h1 = hosts.h1();
        h2 = hosts.h2();
    }

    @Test
    void placesByTheCountersThatHostsReport() {
        site.awaitHost(
                h1,
                "reports the load of its kernel",
                host -> host.getLoad().getProcessors() > 0
                        && host.getLoad().getMemoryUsedBytes() > 0
                        && host.getLoad().getCpuPermille() > 0);
        site.publish("anywhere", "--kind=desktop");
        site.change("pool update office --custom-counters=licences", "pool update office --custom-counters=none");
        site.reportLicences(h1, 900);
        site.afterTest(() -> site.reportLicences(h1, 0));
        site.awaitHost(
                h1,
                "reports its licences",
                host -> host.getLoad().getCustomCountersList().stream()
                        .anyMatch(counter -> counter.getPermille() == 900));

        site.open(ALICE, h2, "anywhere");
        // By sessions alone bob would go to h1.
        site.open(BOB, h2, "anywhere");
    }

    @Test
    void nobodyLogsOnWithTheTicketOfAnother() {

        bobImitatesADesktop();

        logOnAsAliceWithTheTicketOf("guest");
        Waiting.until(
                "her new desktop has ended", LIMIT, () -> h1.desktopOf(ALICE).isEmpty());
        assertThat(h1.hasLogged("agent.out", "its user=alice had no ticket")).isTrue();

        Desktop own = site.open(ALICE, h1, "desktop");
        assertThat(site.openSessions()).extracting(Session::getUser).doesNotContain("bob");
        site.leave(own);
        logOnAsAliceWithTheTicketOf("visitor");
        assertThat(site.open(ALICE, h1, "desktop").xServer()).isEqualTo(own.xServer());
    }

    /** It claims the display that the next user gets. */
    private void bobImitatesADesktop() {
        h1.start("impostor", List.of("runuser", "-u", BOB.name(), "--", "sh", "-c", """
                cd && cp /bin/sh xrdp-sesman && cp /bin/sh Xorg
                echo './Xorg -c "sleep 600; true" :10; true' >session
                ./xrdp-sesman -c './xrdp-sesman session; true'
                """));
        String server = Waiting.forValue("bob's imitation runs", LIMIT, () -> h1.desktopOf(BOB));
        site.afterTest(() -> h1.machine().run("kill", server));
    }

    /** Returns when the host has closed the connection. */
    private void logOnAsAliceWithTheTicketOf(String user) {
        Assignment other = site.assign("--user=" + user + " desktop");
        assertThat(other.getEndpoint()).isEqualTo(h1.endpoint());
        lab.connect(ALICE, other.getEndpoint(), other.getTicket(), 0).awaitEnd(LIMIT);
    }

    @Test
    void opensAnRdpFileThroughARouteAtItsSecondConnection() {
        int port = 13389;
        h2.start(
                "route",
                List.of("socat", "TCP4-LISTEN:" + port + ",fork,bind=" + h2.address(), "TCP4:" + h2.endpoint()));
        Waiting.until("the route listens", LIMIT, () -> h2.isListening(port));
        site.publish("routed", "--require-label=zone=west --route=direct=" + h2.address() + ":" + port);
        Path file = h2.log("alice.rdp");

        String session = site.assign("--user=alice routed --rdp=" + file).getSession();
        assertThat(FileClient.isAdmitted(lab.clientMachine(), file)).isTrue();
        DesktopClient window = lab.open(ALICE, file);

        site.awaitDesktop(ALICE, h2, session);
        assertThat(h2.machine().run("ss", "-H", "-t", "-n", "state", "established"))
                .contains(":" + port + " ");
        Waiting.until("the desktop is drawn", LIMIT, () -> isDrawn(h2.log("alice.png")));
        window.close();
        assertThat(FileClient.isAdmitted(lab.clientMachine(), file))
                .as("after the logon")
                .isFalse();
    }

    private boolean isDrawn(Path picture) {
        lab.screenshot(picture);
        return DesktopLab.coloursIn(picture, 0) > 2;
    }

    @Test
    void reconnectsByAddressWithinTheLimitOfTheUser() {
        site.change(
                "pool update office --one-session-per-user=false --reconnect-match=user-and-address",
                "pool update office --one-session-per-user=true --reconnect-match=inherit");
        Desktop atWork = site.open(ALICE, h1, "desktop --client-address=10.99.0.1");
        site.leave(atWork);

        // xrdp would give her the first desktop again on h1.
        Desktop atHome = site.open(ALICE, h2, "desktop --client-address=10.99.0.2");
        site.leave(atHome);
        Desktop again = site.open(ALICE, h1, "desktop --client-address=10.99.0.1");
        assertThat(again.xServer()).isEqualTo(atWork.xServer());

        site.run("session log-off --host=h2 --yes");
        site.awaitEnd(ALICE, h2, atHome);
        site.change("pool update office --user-session-limit=1", "pool update office --user-session-limit=0");
        assertThat(site.assign("--user=alice desktop --client-address=10.99.0.2")
                        .getSession())
                .as("at her limit she gets the session that she has")
                .isEqualTo(atWork.session());
    }

    @Test
    void takesNamesWithADomainForTheAccountOfTheHost() {
        site.change(
                "site config set site.user-domains=keep site.domain-aliases=CORP=corp.example,=corp.example",
                "site config set site.user-domains=drop --yes");
        Desktop first = site.open(ALICE, h1, site.assign("--user=CORP\\Alice desktop"));
        site.leave(first);

        Desktop again = site.open(ALICE, h1, site.assign("--user=alice@corp.example desktop"));

        assertThat(again.xServer()).isEqualTo(first.xServer());
        assertThat(site.openSessions()).extracting(Session::getName).containsExactly(first.session());
    }

    @Test
    void logsOffAbandonedSessions() {
        site.publish("terminal", "--command-line=xterm --require-label=zone=west");
        site.change("pool update office --linger-timeout=2s", "pool update office --linger-timeout=inherit");
        Desktop desktop = site.open(ALICE, h1, "desktop");
        Desktop application = site.open(BOB, h2, "terminal");
        site.leave(desktop);
        application.window().close();

        site.awaitEnd(BOB, h2, application);
        assertThat(h1.desktopOf(ALICE)).as("a desktop does not linger").contains(desktop.xServer());

        site.change("host update h1 --disconnected-timeout=2s --yes", "host update h1 --disconnected-timeout=inherit");
        site.awaitEnd(ALICE, h1, desktop);
    }

    @Test
    void keepsADedicatedDesktopForItsOwner() {
        site.change("pool update office --dedicated=user", "pool update office --dedicated=off");
        Desktop first = site.open(ALICE, h1, "desktop");
        site.afterTest(() -> site.run("binding delete h1 --cleaned --yes"));
        site.run("session log-off --user=alice --yes");
        site.awaitEnd(ALICE, h1, first);

        site.open(BOB, h2, "desktop");
        site.afterTest(() -> site.run("binding delete h2 --cleaned --yes"));
        site.open(ALICE, h1, "west");
    }

    @Test
    void drainedHostTakesOnlyItsOwnUsersAndDisabledHostNone() {
        Desktop first = site.open(ALICE, h1, "desktop");
        site.change("host drain h1", "host enable h1");
        assertThat(site.assign("--user=bob desktop").getHost()).isEqualTo("hosts/h2");
        site.run("session disconnect --user=alice");
        first.window().awaitEnd(LIMIT);
        Desktop again = site.open(ALICE, h1, "desktop");
        assertThat(again.xServer()).isEqualTo(first.xServer());

        site.run("host disable h1");

        assertRefused("--user=alice desktop", "HOST_DISABLED");
        assertThat(again.window().isConnected()).as("who is there stays").isTrue();
    }

    @Test
    void givesTheSeatOfAUserWhoLogsOffToTheNextInTheQueue() throws Exception {
        site.change("host update h1 --max-sessions=1", "host update h1 --max-sessions=inherit");
        site.publish("scarce", "--require-label=zone=east");
        Desktop first = site.open(ALICE, h1, "scarce");
        CompletableFuture<Assignment> waiting =
                CompletableFuture.supplyAsync(() -> site.assign("--user=bob scarce --wait=80s"));
        Waiting.until("bob waits", LIMIT, () -> site.run("queue list").contains("\"bob\""));

        h1.logOff(ALICE);

        site.awaitEnd(ALICE, h1, first);
        site.open(BOB, h1, waiting.get());
    }

    @Test
    void scheduleLogsOffRebootsAndOpensAgain() throws IOException {
        List<String> earlier = site.actions().stream().map(Action::getName).toList();
        Desktop desktop = site.open(ALICE, h1, "desktop");

        site.change(
                "schedule create tonight --pool=office --at=" + Instant.now().truncatedTo(ChronoUnit.SECONDS)
                        + " --batch-size=1 --step=0s=drain-until-restart --step=1s=log-off --step=2s=reboot",
                "schedule delete tonight --yes");

        site.awaitEnd(ALICE, h1, desktop);
        for (DesktopHost host : List.of(h1, h2)) {
            Waiting.until("the reboot command has run", LIMIT, () -> Files.exists(TrialSite.rebootMark(host)));
            Files.delete(TrialSite.rebootMark(host));
            site.awaitHost(host, "is closed", found -> !isOpen(found));
            site.awaitHost(host.equals(h1) ? h2 : h1, "is open meanwhile", HostFeatureStories::isOpen);
            site.restartAgent(host, "");
            site.awaitHost(host, "is open again", HostFeatureStories::isOpen);
        }
        assertThat(site.actions())
                .filteredOn(action -> !earlier.contains(action.getName()))
                .anyMatch(action -> action.getKind() == Action.Kind.KIND_REBOOT)
                .extracting(Action::getState)
                .doesNotContain(Action.State.STATE_PENDING, Action.State.STATE_FAILED);
    }

    @Test
    void agentKeepsDesktopsOverARestartAndFindsAnotherBroker() {
        Desktop first = site.open(ALICE, h1, "desktop");
        site.restartAgent(h1, "");
        site.awaitState(first.session(), Session.State.STATE_DISCONNECTED);

        cluster.brokers().get(0).kill();
        site.afterTest(() -> {
            cluster.start();
            cluster.awaitEveryBroker();
        });

        Desktop again = site.open(ALICE, h1, "desktop");
        assertThat(again.session()).isEqualTo(first.session());
        assertThat(again.xServer()).isEqualTo(first.xServer());
    }

    @Test
    void lostHostIsReportedAndKeepsItsDesktopsEvenIfTheyWereReplaced() {
        site.change("notification set lost --when=lost-hosts --for=0s", "notification delete lost --yes");
        Desktop replaced = site.open(ALICE, h2, "west");

        cutOffSecondHost();
        site.awaitState(replaced.session(), Session.State.STATE_LOST);
        Waiting.until(
                "it is reported", LIMIT, () -> site.run("notification list").contains("CHANGE_RAISED"));
        site.open(ALICE, h1, "west");
        assertThat(replaced.window().isConnected())
                .as("a host that is cut off ends nothing")
                .isTrue();
        connectSecondHost();

        site.awaitState(replaced.session(), Session.State.STATE_ACTIVE);
        assertThat(replaced.window().isConnected()).isTrue();
    }

    @Test
    void strictHostEndsItsDesktopsBeforeItCountsAsLost() {
        site.restartAgent(h2, "sessions: {end-outside-lease: true}");
        site.afterTest(() -> site.restartAgent(h2, ""));
        Desktop desktop = site.open(ALICE, h2, "west");

        cutOffSecondHost();

        assertThat(h2.desktopOf(ALICE)).isEmpty();
        connectSecondHost();
        site.awaitEnd(ALICE, h2, desktop);
    }

    private void cutOffSecondHost() {
        site.cutOff(h2);
        site.awaitHost(h2, "is lost", host -> host.getState() == Host.State.STATE_LOST);
    }

    private void connectSecondHost() {
        site.connect(h2);
        site.awaitHost(h2, "is back", host -> host.getState() == Host.State.STATE_UP);
    }

    private static boolean isOpen(Host host) {
        return host.getLogonControl() == LogonControl.LOGON_CONTROL_ENABLED;
    }

    private void assertRefused(String arguments, String reason) {
        assertThatThrownBy(() -> site.assign(arguments)).hasMessageContaining(reason);
    }
}
