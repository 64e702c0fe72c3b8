package io.usher.it.desktops;

import static io.usher.it.desktops.GnomeHost.eventually;
import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.fixture.Stories;
import io.usher.proto.v1.Assignment;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What administrators can do with a GNOME host, and what its users cannot. */
@Stories
@Tag("desktops")
class GnomeAdministrationStories {

    private final InstalledSite site;
    private final GnomeHost gnome;
    private final LabServer host;

    GnomeAdministrationStories(InstalledSite site) throws IOException {
        this.site = site;
        this.gnome = site.gnome();
        this.host = gnome.server();
        gnome.publish("");
    }

    @Test
    void aDesktopOutlivesItsClientsAndTheAgentUntilItIsLoggedOff() throws IOException {
        LabUser user = gnome.newUser();
        DesktopClient first = connect(user, user);
        gnome.openTerminal(user);
        assertThat(site.usher("host top g1")).containsPattern(user.name() + " +s-\\S+ +[\\d.]+% +\\d{3}[\\d.]* MiB");
        assertThat(host.type("systemctl show -P TasksMax user-$(id -u " + user.name() + ").slice"))
                .isEqualTo("8192\n");

        DesktopClient second = connect(user, user);
        first.awaitEnd(LIMIT);
        gnome.typeInRdpClient(user, "touch second", "second");
        assertThat(events(user)).doesNotContain("disconnect", "without-ticket");
        gnome.inSession(user, "dbus-monitor interface=org.freedesktop.Notifications >heard 2>&1 &");
        eventually(() -> gnome.inSession(user, "cat heard"), "NameLost");
        order("message --title Notice --text <b>&", user);
        eventually(() -> gnome.inSession(user, "cat heard; pkill -u $USER -x dbus-monitor || true"), "&lt;b&gt;&amp;");
        order("disconnect --yes", user);
        second.awaitEnd(LIMIT);
        host.type("systemctl restart usher-agent");
        eventually(() -> site.attempt("host check g1").output(), "RDP server +ok");
        gnome.awaitState(user, "DISCONNECTED");

        connect(user, user);
        gnome.typeInRdpClient(user, "nohup sleep 1001 & touch again", "again");
        order("log-off --yes", user);

        assertThat(gnome.processes(user).lines()).containsOnly("systemd", "(sd-pam)", "sleep");
    }

    @Test
    void anIdleDesktopIsDisconnectedAFrozenOneResetAndACrashRecorded() throws IOException {
        site.usher("pool update gnome --idle-timeout 20s");
        site.afterStory(() -> site.usher("pool update gnome --idle-timeout never"));
        LabUser user = gnome.newUser();
        DesktopClient idle = connect(user, user);
        gnome.awaitState(user, "IDLE");
        idle.awaitEnd(LIMIT);
        gnome.awaitState(user, "DISCONNECTED");

        host.type("pkill -STOP -u " + user.name());
        order("reset --yes", user);
        assertThat(gnome.processes(user).lines()).isSubsetOf("systemd", "(sd-pam)");

        DesktopClient crashing = connect(user, user);
        awaitDesktop(host, user);
        host.type("pkill -KILL -u " + user.name() + " -x gnome-shell");
        crashing.awaitEnd(LIMIT);
        eventually(() -> events(user), "session-end .* crashed");
    }

    @Test
    void aRefusedClientIsToldSoAndTheHelpDeskWhy() throws IOException {
        LabUser forgetful = gnome.newUser();
        LabUser owner = gnome.newUser();
        LabUser other = gnome.newUser();

        connect(forgetful, LabUser.of(forgetful.name(), 999)).awaitEnd(LIMIT);
        connect(owner, other).awaitEnd(LIMIT);

        for (LabUser refused : List.of(forgetful, other)) {
            assertThat(site.lab().clientLog(refused)).content().contains("ERRINFO_SERVER_INSUFFICIENT_PRIVILEGES");
            assertThat(gnome.processes(refused)).isEmpty();
        }
        eventually(() -> events(forgetful), "logon-failed .* denied");
        assertThat(host.type("journalctl --identifier python3")).doesNotContain("user " + other.name() + "(");

        host.type("systemd-run --collect -p PAMName=login -p Environment=XDG_SESSION_TYPE=wayland -p User="
                + other.name() + " sleep 1000");
        eventually(() -> gnome.processes(other), "sleep");
        connect(other, other).awaitEnd(LIMIT);
        eventually(() -> events(other), "logon-failed .* other-desktop");
    }

    @Test
    void aClientWaitsAtAnEmptyScreenForASlowDesktopOrItsFailure() throws IOException {
        LabUser patient = gnome.newUser();
        connectToHeldDesktop(patient);
        site.lab().typeIntoWindow("too early");
        host.type("rm /home/" + patient.name() + "/hold");
        gnome.openTerminal(patient);
        order("log-off --yes", patient);

        LabUser unlucky = gnome.newUser();
        DesktopClient client = connectToHeldDesktop(unlucky);
        host.type("pkill -KILL -u " + unlucky.name());
        client.awaitEnd(LIMIT);
        assertThat(site.lab().clientLog(unlucky)).content().contains("ERRINFO_SERVER_DENIED_CONNECTION");
    }

    /** The desktop starts once the file "hold" is gone. A client that has its window no longer times out. */
    private DesktopClient connectToHeldDesktop(LabUser user) throws IOException {
        host.type("cd /home/" + user.name()
                + " && touch hold && echo 'while [ -e ~/hold ]; do sleep 0.2; done' >.profile");
        DesktopClient client = connect(user, user);
        eventually(() -> site.lab().onClientScreen("xdotool search --name FreeRDP || true"), "\\d");
        eventually(() -> gnome.processes(user), "sleep");
        return client;
    }

    @Test
    void usersReachNothingOfEachOtherAndNoPortButTheAgents() throws IOException {
        LabUser working = gnome.newUser();
        LabUser curious = gnome.newUser();
        connect(working, working);
        awaitDesktop(host, working);

        assertThat(host.type("ss -Hltn | awk '{ print $4 }' | grep -v :631$")).isEqualTo("*:3389\n");
        assertThat(host.type("ps -o user:20= -p $(systemctl show -P MainPID usher-rdp)"))
                .isEqualTo("usher-rdp\n");
        List<String> entrances =
                host.type("find /run/usher-gnome -type s -o -type p").lines().toList();
        assertThat(entrances).hasSize(6);
        for (String entrance : entrances) {
            assertThat(host.type("runuser -u " + curious.name() + " -- test -w " + entrance + " || echo closed"))
                    .as(entrance)
                    .isEqualTo("closed\n");
        }
        assertThat(site.attempt("resource create editor2 --pool gnome --command-line xterm")
                        .output())
                .contains("g1 runs GNOME, which cannot show an application without its desktop");
    }

    @Test
    void aHostWithoutItsRdpServerOrShellSaysWhatToDoAndRecovers() {
        host.type(
                "mv /usr/bin/gnome-shell /root && mv /var/lib/usher-agent/rdp /root && systemctl stop usher-rdp.service");
        site.afterStory(() -> {
            host.type("mv /root/gnome-shell /usr/bin && mv /root/rdp /var/lib/usher-agent");
            eventually(() -> site.attempt("host check g1").output(), "(?s)RDP server +ok.*GNOME +ok");
        });

        eventually(
                () -> site.attempt("host check g1").output(),
                "(?s)GNOME lacks /usr/bin/gnome-shell.*journalctl -u usher-rdp.*install the package usher-host-gnome");
    }

    /** The lab cannot start a machine again, so the template stays on, and is its own clone. */
    @Test
    void theCloneOfATemplateServesADesktopAndLeaves() throws IOException {
        LabServer clone = GnomeHost.boot(site, "g2");
        site.machines().type("g2", GnomeHost.installation().replaceFirst(" &&.*", ""));
        Files.writeString(
                clone.file("/root/systemctl"), "#!/bin/sh\n[ $1 = poweroff ] || exec /bin/systemctl \"$@\"\n");
        clone.type("chmod +x systemctl && PATH=/root:$PATH usher host seal --yes");
        site.createPermanentPool("clones");
        String token = site.usher("token create host --pool clones").replaceFirst("(?s).*?(usher_\\S+).*", "$1");

        clone.type("systemd-machine-id-setup; echo g2 " + token + " >/etc/usher/seed"
                + " && /usr/lib/usher/lib/first-boot identity && /usr/lib/usher/lib/first-boot join");

        site.usher("resource update " + GnomeHost.RESOURCE + " --pool clones --yes");
        LabUser user = site.newUser();
        clone.type(InstalledSite.commandToAdd(user));
        connect(user, user);
        awaitDesktop(clone, user);
        order("log-off --yes", user);
        assertThat(clone.type("usher host leave --yes; ss -Hltn; systemctl is-active usher-rdp.service || true"))
                .contains("no longer a host", "inactive")
                .doesNotContain(":3389");
    }

    /** Opens the ticket of one user as another, or the same. */
    private DesktopClient connect(LabUser assigned, LabUser loggingOn) throws IOException {
        Assignment assignment = OpenSession.assign(site, assigned, GnomeHost.RESOURCE);
        DesktopClient client = site.lab().connect(loggingOn, assignment.getEndpoint(), assignment.getTicket(), 0);
        site.afterStory(client);
        return client;
    }

    private void order(String command, LabUser user) {
        site.usher("session " + command + " --user " + user.name());
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(
                                site.usher("action list --user " + user.name()).lines())
                        .hasSizeGreaterThan(1)
                        .allMatch(line -> line.matches("NAME .*|.* DONE .*")));
    }

    /** A session is active as soon as its ticket is in. The proxy to its screen comes last. */
    private static void awaitDesktop(LabServer server, LabUser user) {
        eventually(() -> server.type("pgrep -a -u " + user.name() + " || true"), "systemd-socket-proxyd");
    }

    private String events(LabUser user) {
        return site.usher("report events --user " + user.name());
    }
}
