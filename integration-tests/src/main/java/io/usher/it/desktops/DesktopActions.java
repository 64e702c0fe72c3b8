package io.usher.it.desktops;

import io.usher.it.cluster.Waiting;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.Session;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/** Tests the actions of an administrator on a real desktop: each takes effect, and the brokers report that. */
final class DesktopActions {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final DesktopLab lab;
    private final DesktopSite site;
    private final Consumer<String> tell;
    private final Function<Assignment, DesktopHost> hosts;

    /**
     * Creates a part of the story.
     *
     * @param tell receives every step
     * @param hosts returns the host of an assignment
     */
    DesktopActions(DesktopLab lab, DesktopSite site, Consumer<String> tell, Function<Assignment, DesktopHost> hosts) {
        this.lab = lab;
        this.site = site;
        this.tell = tell;
        this.hosts = hosts;
    }

    /** Runs for a user who has no session, and has none afterwards. */
    void tell(LabUser user) {
        Assignment assignment = site.assign(user);
        DesktopHost host = hosts.apply(assignment);
        DesktopClient window = open(user, assignment);
        String desktop = Waiting.forValue("a new desktop", LIMIT, () -> host.desktopOf(user));

        site.act(assignment.getSession(), "message", "--title=Tonight", "--text=We close at ten. $(reboot)");
        site.awaitAction(assignment.getSession(), Action.Kind.KIND_MESSAGE, Action.State.STATE_DONE);
        require(host.showsMessageTo(user), "a window with the message should be on the desktop");
        tell.accept(user.name() + " is shown a message in a window on the desktop");

        site.act(assignment.getSession(), "disconnect");
        window.awaitEnd(LIMIT);
        site.awaitState(assignment.getSession(), Session.State.STATE_DISCONNECTED);
        site.awaitAction(assignment.getSession(), Action.Kind.KIND_DISCONNECT, Action.State.STATE_DONE);
        require(
                host.desktopOf(user).filter(desktop::equals).isPresent(),
                "the desktop should run on, process " + desktop);
        tell.accept(user.name() + " is disconnected by an administrator: the window closes, the desktop runs on");

        DesktopClient atLogon = openWithWrongPassword(user);
        site.act(assignment.getSession(), "log-off", "--yes");
        atLogon.awaitEnd(LIMIT);
        awaitEnd(user, assignment, host, Action.Kind.KIND_LOG_OFF);
        tell.accept(user.name() + " mistypes the password and is logged off meanwhile: window and desktop are gone");

        Assignment again = site.assign(user);
        DesktopClient another = open(user, again);
        site.act(again.getSession(), "reset", "--yes");
        another.awaitEnd(LIMIT);
        awaitEnd(user, again, hosts.apply(again), Action.Kind.KIND_RESET);
        tell.accept("another desktop of " + user.name() + " is ended by force");
    }

    private DesktopClient open(LabUser user, Assignment assignment) {
        DesktopClient window = lab.connect(user, assignment.getEndpoint(), assignment.getTicket(), 0);
        site.awaitState(assignment.getSession(), Session.State.STATE_ACTIVE);
        Waiting.until(
                "the agent has reported the session's key",
                LIMIT,
                () -> site.session(assignment.getSession()).getHostKey().startsWith("xrdp-"));
        return window;
    }

    /** The client stays at the logon window of xrdp. */
    private DesktopClient openWithWrongPassword(LabUser user) {
        Assignment back = site.assign(user);
        LabUser mistaken = new LabUser(user.name(), user.id(), "mistyped");
        DesktopClient window = lab.connect(mistaken, back.getEndpoint(), back.getTicket(), 0);
        site.awaitState(back.getSession(), Session.State.STATE_ACTIVE);
        return window;
    }

    private void awaitEnd(LabUser user, Assignment assignment, DesktopHost host, Action.Kind kind) {
        site.awaitState(assignment.getSession(), Session.State.STATE_ENDED);
        site.awaitAction(assignment.getSession(), kind, Action.State.STATE_DONE);
        Waiting.until(
                "the desktop is gone from " + host.name(),
                LIMIT,
                () -> host.desktopOf(user).isEmpty());
    }

    private static void require(boolean isSo, String otherwise) {
        if (!isSo) {
            throw new IllegalStateException(otherwise);
        }
    }
}
