package io.usher.it.desktops;

import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * A session host whose xrdp accepts one session, of Xvnc: the brokers assign no further users to it, and a user who
 * gets no desktop there anyway is assigned to another host the next time.
 */
final class FullHostStory {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String SESSION_MANAGER = "sesman.ini";
    private static final String LIMIT_OF_SESSIONS = "MaxSessions";
    private static final int SEATS_OF_POOL = 4;

    private final TestCluster cluster;
    private final DesktopLab lab;
    private final DesktopSite site;
    private final Consumer<String> tell;
    private final LabUser alice;
    private final LabUser bob;

    /**
     * Creates a story.
     *
     * @param home folder of the installation
     * @param lab with the two users, and no host yet
     * @param tell receives every step
     */
    FullHostStory(TestCluster cluster, DesktopLab lab, Path home, List<LabUser> users, Consumer<String> tell) {
        this.cluster = cluster;
        this.lab = lab;
        this.site = new DesktopSite(home, cluster.endpoints());
        this.tell = tell;
        this.alice = users.get(0);
        this.bob = users.get(1);
    }

    /** @param logs folder for the logs of hosts and clients if a check fails */
    void tell(Path logs) {
        try {
            tell();
        } catch (RuntimeException e) {
            lab.keepLogs(logs);
            throw e;
        }
    }

    private void tell() {
        cluster.awaitPrimary();
        site.publish();
        DesktopHost small = lab.addHost("h1", files -> {
            files.set("xrdp.ini", "autorun", "Xvnc");
            files.set(SESSION_MANAGER, LIMIT_OF_SESSIONS, "1");
        });
        site.startAgent(small);
        site.awaitHost(small);
        site.awaitSeats(small, 1);
        tell.accept("h1 has the one seat that its xrdp has, not the " + SEATS_OF_POOL + " of its pool");

        keepTheDesktopOfXvnc(small);

        DesktopHost large = lab.addHost("h2");
        site.startAgent(large);
        site.awaitHost(large);
        requireHost(large, site.assign(bob));
        tell.accept("bob is sent to the other host: h1 is full");

        // xrdp keeps the limit that it was started with, while the file has another one.
        small.set(SESSION_MANAGER, LIMIT_OF_SESSIONS, "50");
        site.awaitSeats(small, SEATS_OF_POOL);
        tell.accept("h1 has the seats of its pool when sesman.ini allows more than those");

        comeBackElsewhere(small, large);
    }

    private void keepTheDesktopOfXvnc(DesktopHost host) {
        Assignment first = site.assign(alice);
        DesktopClient window = lab.connect(alice, first.getEndpoint(), first.getTicket(), 0);
        String desktop = Waiting.forValue("alice has a desktop", LIMIT, () -> host.desktopOf(alice));
        Waiting.until(
                "the agent has reported the session's key",
                LIMIT,
                () -> site.session(first.getSession()).getHostKey().startsWith("xrdp-"));
        site.awaitState(first.getSession(), Session.State.STATE_ACTIVE);
        site.act(first.getSession(), "disconnect");
        window.awaitEnd(LIMIT);
        site.awaitState(first.getSession(), Session.State.STATE_DISCONNECTED);

        Assignment again = site.assign(alice);
        lab.connect(alice, again.getEndpoint(), again.getTicket(), 0);
        site.awaitState(first.getSession(), Session.State.STATE_ACTIVE);
        require(again.getSession().equals(first.getSession()), "alice should get her session again, got " + again);
        require(host.desktopOf(alice).filter(desktop::equals).isPresent(), "it should be the same desktop");
        tell.accept("alice is disconnected from her desktop of Xvnc, comes back and finds the same one");
    }

    private void comeBackElsewhere(DesktopHost full, DesktopHost free) {
        site.open(free, false);
        Waiting.until(
                "the session that bob did not come to has ended",
                LIMIT,
                () -> site.sessionsOf(bob).isEmpty());
        Assignment inVain = site.assign(bob);
        requireHost(full, inVain);
        DesktopClient window = lab.connect(bob, inVain.getEndpoint(), inVain.getTicket(), 1);
        site.awaitState(inVain.getSession(), Session.State.STATE_ACTIVE);
        Waiting.until(
                "xrdp of h1 refuses a second session",
                LIMIT,
                () -> full.hasLogged("xrdp-sesman.log", "max concurrent session limit exceeded"));
        site.open(free, true);
        window.close();
        site.awaitState(inVain.getSession(), Session.State.STATE_ENDED);
        requireHost(free, site.assign(bob));
        tell.accept("bob got no desktop on h1 and is sent to h2 when he tries again");
    }

    private static void requireHost(DesktopHost host, Assignment assignment) {
        require(
                assignment.getHost().equals("hosts/" + host.name()),
                "the host should be " + host.name() + ", found " + assignment.getHost());
    }

    private static void require(boolean isSo, String otherwise) {
        if (!isSo) {
            throw new IllegalStateException(otherwise);
        }
    }
}
