package io.usher.it.desktops;

import static io.usher.it.desktops.HostLab.ALICE;
import static io.usher.it.desktops.HostLab.BOB;
import static io.usher.it.desktops.TrialSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Destructive;
import io.usher.it.fixture.Stories;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Hosts that have no room: one whose processor is busy, and one whose xrdp accepts one session, of Xvnc. */
@Stories
@Tag("desktops")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class FullHostStories {
    private final HostLab lab;
    private final TrialSite site;

    FullHostStories(HostLab lab) {
        this.lab = lab;
        this.site = lab.site();
    }

    /** By their names and their sessions alone, the users would get the other host each time. */
    @Test
    void usersAvoidTheBusyHostWithAndWithoutAutoPower() {
        CpuLimit first = lab.limitCpu(lab.h1());
        CpuLimit second = lab.limitCpu(lab.h2());
        site.publish("any", "--kind=desktop");
        site.change(
                "pool update office --counters=sessions,cpu",
                "pool update office --counters=sessions --method=resource-based --auto-power=false");

        // The first report under a limit still has the CPU use of the whole machine.
        awaitCpu(lab.h1(), "is idle", permille -> permille < 300);

        Assignment alice = assignWhileBusy(ALICE, first, lab.h1(), lab.h2());

        site.run("pool update office --auto-power=true --method=depth-first");
        site.open(ALICE, lab.h2(), alice);

        Assignment next = assignWhileBusy(BOB, second, lab.h2(), lab.h1());
        assertThat(next.getHost()).isEqualTo("hosts/h1");
        assertThat(site.run("explain " + next.getSession())).contains("VERDICT_OVERLOADED");
    }

    private Assignment assignWhileBusy(LabUser user, CpuLimit limit, DesktopHost busy, DesktopHost idle) {
        Runnable stop = limit.exhaust();
        try {
            awaitCpu(idle, "is idle", permille -> permille < 300);
            awaitCpu(busy, "is busy", permille -> permille >= 900);
            return site.assign("--user=" + user.name() + " any");
        } finally {
            stop.run();
        }
    }

    /** Ignores reports from before the limit, which show the load of the whole machine. */
    private void awaitCpu(DesktopHost host, String what, IntPredicate permille) {
        site.awaitHost(
                host,
                what,
                found -> found.getLoad().getProcessors() == 1
                        && permille.test(found.getLoad().getCpuPermille()));
    }

    @Test
    @Destructive
    void keepsADesktopOfXvncAndSendsOtherUsersElsewhere() {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/Xvnc")),
                "this story needs Xvnc: apt install tigervnc-standalone-server");
        site.run("pool update office --max-sessions-per-host=4");
        DesktopHost small = lab.machines().addHost("h3", files -> {
            files.set("xrdp.ini", "autorun", "Xvnc");
            files.set("sesman.ini", "MaxSessions", "1");
        });
        site.join(small, lab.cluster().endpoints());
        site.run("host update h3 --label=zone=north");
        site.publish("north", "--prefer-label=zone=north");
        site.run("host drain h1");
        site.awaitHost(small, "has the one seat of its xrdp", host -> host.getEffectiveMaxSessions() == 1);

        keepTheDesktopOfXvnc(small);

        Assignment elsewhere = site.assign("--user=bob north");
        assertThat(elsewhere.getHost()).isEqualTo("hosts/h2");
        site.run("session reset --user=bob --yes");
        site.awaitState(elsewhere.getSession(), Session.State.STATE_ENDED);

        // xrdp keeps the limit that it was started with, while the file has another one.
        small.set("sesman.ini", "MaxSessions", "50");
        site.awaitHost(small, "has the seats of its pool", host -> host.getEffectiveMaxSessions() == 4);
        comeBackElsewhere(small);
    }

    private void keepTheDesktopOfXvnc(DesktopHost host) {
        Assignment first = site.assign("--user=alice north");
        DesktopClient window = connect(ALICE, first);
        String desktop = Waiting.forValue("alice has a desktop", LIMIT, () -> host.desktopOf(ALICE));
        site.awaitSession(
                first.getSession(),
                "has its key",
                session -> session.getHostKey().startsWith("xrdp-"));
        site.awaitState(first.getSession(), Session.State.STATE_ACTIVE);
        Waiting.until("xrdp has reached Xvnc", LIMIT, host::hasVncClient);
        site.run("session disconnect --user=alice");
        window.awaitEnd(LIMIT);
        site.awaitState(first.getSession(), Session.State.STATE_DISCONNECTED);

        Assignment again = site.assign("--user=alice north");
        connect(ALICE, again);
        site.awaitState(first.getSession(), Session.State.STATE_ACTIVE);
        assertThat(again.getSession()).isEqualTo(first.getSession());
        assertThat(host.desktopOf(ALICE)).contains(desktop);
    }

    private void comeBackElsewhere(DesktopHost full) {
        site.publish("anywhere", "--kind=desktop");
        site.run("host drain h2");
        Assignment inVain = site.assign("--user=bob anywhere");
        assertThat(inVain.getHost()).isEqualTo("hosts/" + full.name());
        DesktopClient window = connect(BOB, inVain);
        site.awaitState(inVain.getSession(), Session.State.STATE_ACTIVE);
        Waiting.until(
                "xrdp 0.9 or 0.10 refuses a second session",
                LIMIT,
                () -> full.hasLogged("xrdp-sesman.log", "max concurrent session limit exceeded")
                        || full.hasLogged("xrdp.log", "Max session limit reached"));
        site.run("host enable h2");
        window.close();
        site.awaitState(inVain.getSession(), Session.State.STATE_ENDED);

        assertThat(site.assign("--user=bob anywhere").getHost()).isEqualTo("hosts/h2");
    }

    private DesktopClient connect(LabUser user, Assignment assignment) {
        return lab.machines().connect(user, assignment.getEndpoint(), assignment.getTicket(), 0);
    }
}
