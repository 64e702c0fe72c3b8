package io.usher.node.agent.slice;

import io.usher.node.agent.load.KernelLoadSource;
import io.usher.node.agent.load.LoadSource;
import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.LogindSessionSource;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.process.BootClock;
import io.usher.node.process.DaemonThreads;
import io.usher.proto.v1.ConnectResponse.InventoryTaken;
import io.usher.proto.v1.UserQuota;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the users of a systemd host within their quota, and ends what their sessions leave behind. Thread-safe. */
public final class UserSlices implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UserSlices.class);
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    /** Brokers of 1.0.0 say nothing, not even whether the host is shared. */
    private static final UserQuota FALLBACK = UserQuota.newBuilder()
            .setMemoryPercent(io.usher.core.model.pool.UserQuota.DEFAULTS.memoryPercent(false))
            .setTasks(io.usher.core.model.pool.UserQuota.DEFAULT_TASKS)
            .build();

    private final ControlGroups groups = new ControlGroups(Path.of("/"));
    private final OomScores scores = new OomScores(groups);
    private final ScheduledExecutorService timer = DaemonThreads.timer("user-slices");
    private final LoadSource host = new KernelLoadSource();
    private final Set<String> failing = new HashSet<>();
    private final Logind logind;
    private final CleaningSource sessions;
    private final UsageAnswers answers;
    /** Until brokers have said it, the files of the previous agent stay. */
    private volatile Optional<UserQuota> quota = Optional.empty();

    private boolean needsReload;

    private interface Duty {
        void perform() throws IOException, SessionSourceException;
    }

    private UserSlices(SessionSource source, Path state, BootClock clock) throws IOException {
        this.logind = new Logind(new LogindSessionSource(clock), state.resolve("lingering"));
        this.sessions = new CleaningSource(
                source,
                groups,
                logind,
                clock,
                cleanup -> Thread.ofPlatform().daemon().name("session-cleanup").start(cleanup));
        this.answers = new UsageAnswers(groups, logind, sessions::logins, new KernelLoadSource());
    }

    /** Empty unless this is the machine's service: an agent that someone tries out must not limit its users. */
    public static Optional<UserSlices> start(SessionSource source, BootClock clock) throws IOException {
        String state = System.getenv("STATE_DIRECTORY");
        boolean isService = Long.toString(ProcessHandle.current().pid()).equals(System.getenv("SYSTEMD_EXEC_PID"));
        if (!isService || state == null || !Files.isDirectory(Path.of("/run/systemd/system"))) {
            return Optional.empty();
        }
        UserSlices slices = new UserSlices(source, Path.of(state), clock);
        var _ = slices.timer.scheduleWithFixedDelay(slices::tick, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        return Optional.of(slices);
    }

    /** Returns the source that it was started with, extended by the cleanup. */
    public SessionSource sessions() {
        return sessions;
    }

    public UsageAnswers answers() {
        return answers;
    }

    /** Takes the brokers' answer to an inventory. Does not block. */
    public void answered(InventoryTaken taken) {
        quota = Optional.of(taken.hasTerms() ? taken.getTerms().getUserQuota() : FALLBACK);
    }

    private void tick() {
        attempt("adjust out-of-memory scores", scores::adjust);
        attempt("set the limits of users", this::enforce);
        attempt("end the lingering of users", () -> logind.release(groups));
    }

    private void enforce() throws IOException, SessionSourceException {
        Optional<UserQuota> wanted = quota;
        needsReload |= wanted.isPresent() && new QuotaFiles(groups).write(wanted.get(), host.sample());
        if (needsReload) {
            var _ = new BoundedCommand(Duration.ofMinutes(1), 1 << 16).run(List.of("systemctl", "daemon-reload"));
            needsReload = false;
        }
    }

    private void attempt(String what, Duty duty) {
        try {
            duty.perform();
            failing.remove(what);
        } catch (IOException | SessionSourceException | RuntimeException e) {
            if (failing.add(what)) {
                LOG.warn("cannot {}", what, e);
            }
        }
    }

    /** The limits stay. */
    @Override
    public void close() {
        timer.shutdownNow();
        try {
            scores.stop();
        } catch (IOException e) {
            LOG.warn("cannot reset the out-of-memory score of xrdp", e);
        }
    }
}
