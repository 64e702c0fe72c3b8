package io.usher.node.agent.slice;

import com.google.common.base.Stopwatch;
import io.usher.node.agent.session.SessionSourceException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends what a desktop has left behind. Runs in a thread of its own, since a user's processes can keep it waiting. */
final class Cleanup implements Runnable {
    /** Longer than an order to end a session stays valid, so that it fails rather than counts as done. */
    static final Duration TIME_LIMIT = Duration.ofMinutes(6);

    private static final Logger LOG = LoggerFactory.getLogger(Cleanup.class);
    /** For the session host to close PAM's session and remove its sockets and mounts. */
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration KILL_DELAY = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(2);

    private final ControlGroups groups;
    private final Logind logind;
    private final Login login;
    private final long leader;
    private volatile boolean isReset;
    private volatile boolean isDone;

    Cleanup(ControlGroups groups, Logind logind, Login login, long leader) {
        this.groups = groups;
        this.logind = logind;
        this.login = login;
        this.leader = leader;
    }

    Login login() {
        return login;
    }

    /** From now on no job of the session is spared. */
    void force() {
        isReset = true;
    }

    boolean isForced() {
        return isReset;
    }

    boolean isDone() {
        return isDone;
    }

    @Override
    public void run() {
        try {
            Stopwatch time = Stopwatch.createStarted();
            while (isLeaderRunning() && time.elapsed().compareTo(LEADER_TIMEOUT) < 0) {
                Thread.sleep(PAUSE);
            }
            repeat();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isLeaderRunning() {
        return UserProcess.read(groups.proc(), leader)
                .filter(process -> process.startTicks() == login.startTicks())
                .isPresent();
    }

    private void repeat() throws InterruptedException {
        Stopwatch time = Stopwatch.createStarted();
        boolean hasFailed = false;
        while (time.elapsed().compareTo(TIME_LIMIT) < 0) {
            try {
                if (isReset ? kill() : logOff(time.elapsed().compareTo(KILL_DELAY) >= 0)) {
                    isDone = true;
                    return;
                }
                Thread.sleep(time.elapsed().compareTo(KILL_DELAY.multipliedBy(2)) < 0 ? PAUSE : PAUSE_AFTER_FAILURE);
            } catch (IOException | SessionSourceException e) {
                if (!hasFailed) {
                    LOG.warn("cannot end the processes of login={} yet: {}", login.id(), e.getMessage());
                }
                hasFailed = true;
                Thread.sleep(PAUSE_AFTER_FAILURE);
            }
        }
        LOG.warn("processes of login={} uid={} do not end; they may hang at a mount", login.id(), login.uid());
    }

    /** Returns whether nothing is left. */
    private boolean logOff(boolean isOverdue) throws IOException, SessionSourceException {
        UserSlice slice = read();
        boolean lingers = lingers(slice);
        if (!lingers && UserSlice.hasManagedJobs(slice.units())) {
            logind.hold(login.uid());
        }
        List<UserProcess> leftovers = slice.leftovers(login, lingers);
        for (UserProcess process : leftovers) {
            ProcessHandle.of(process.pid())
                    .ifPresent(isOverdue ? ProcessHandle::destroyForcibly : ProcessHandle::destroy);
        }
        return leftovers.isEmpty();
    }

    /** Returns whether nothing is left. */
    private boolean kill() throws IOException, SessionSourceException {
        // First, and without logind, which a runaway program may keep from answering.
        Path scope = groups.scope(login.uid(), login.id());
        ControlGroups.kill(scope);
        UserSlice slice = read();
        boolean lingers = lingers(slice);
        List<Unit> own = slice.unitsOf(login, lingers);
        for (Unit unit : own) {
            ControlGroups.kill(unit.directory());
        }
        if (!lingers && own.equals(slice.units()) && hasManager(slice)) {
            logind.terminate(login.uid());
        }
        return own.isEmpty();
    }

    private boolean lingers(UserSlice slice) throws SessionSourceException {
        return hasManager(slice) && logind.lingers(login.uid());
    }

    private static boolean hasManager(UserSlice slice) {
        return slice.units().stream().anyMatch(unit -> unit.kind() != Unit.Kind.LOGIN);
    }

    private UserSlice read() throws IOException, SessionSourceException {
        List<Unit> units = groups.units(login.uid());
        Path own = groups.scope(login.uid(), login.id());
        boolean hasOthers = units.stream()
                .anyMatch(unit ->
                        unit.kind() == Unit.Kind.LOGIN && !unit.directory().equals(own));
        return UserSlice.of(login.uid(), units, hasOthers ? logind.openIds() : List.of())
                .with(login);
    }
}
