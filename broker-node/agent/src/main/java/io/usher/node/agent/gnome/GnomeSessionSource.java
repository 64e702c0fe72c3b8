package io.usher.node.agent.gnome;

import io.usher.core.model.host.ObservedState;
import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionScripts;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.SessionSourceException.Kind;
import io.usher.node.agent.session.UserMessage;
import io.usher.node.process.BootClock;
import io.usher.node.process.ChildProcess;
import io.usher.node.process.ProgramErrors;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The GNOME desktops of this machine. Each is a unit of systemd, so they outlive the agent; their screens do not. */
public final class GnomeSessionSource implements SessionSource {
    private static final Logger LOG = LoggerFactory.getLogger(GnomeSessionSource.class);
    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);
    private static final BoundedCommand SYSTEMD = new BoundedCommand(TIME_LIMIT, 64 << 10);

    private final Path folder;
    private final BootClock clock;
    /** The latest screen of each desktop, by its key. */
    private final Map<String, Screen> screens = new ConcurrentHashMap<>();

    private volatile Map<String, GnomeDesktop> latest = Map.of();

    /** @param folder has those of the desktops */
    public GnomeSessionSource(Path folder, BootClock clock) {
        this.folder = folder;
        this.clock = clock;
    }

    List<GnomeDesktop> desktops() throws IOException {
        List<GnomeDesktop> found = new ArrayList<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(folder, Files::isDirectory)) {
            for (Path own : folders) {
                GnomeDesktop.in(own).ifPresent(found::add);
            }
        }
        return found;
    }

    /** Disconnects the desktop's earlier client. The session stays active meanwhile, as its new ticket has said. */
    void attach(Screen screen) {
        lastInput(key(screen)).ifPresent(screen::input);
        Optional.ofNullable(screens.put(key(screen), screen)).ifPresent(Screen::close);
    }

    /** Returns false if the screen was disconnected or replaced before. */
    boolean detach(Screen screen) {
        screen.close();
        return screens.remove(key(screen), screen);
    }

    private static String key(Screen screen) {
        return String.valueOf(screen.folder().getFileName());
    }

    @Override
    public List<ObservedSession> observe() throws SessionSourceException {
        try {
            Map<String, GnomeDesktop> found = new TreeMap<>();
            desktops().forEach(desktop -> found.put(desktop.key(), desktop));
            latest = found;
            return found.values().stream().map(this::observed).toList();
        } catch (IOException e) {
            throw new SessionSourceException(Kind.UNAVAILABLE, "cannot read " + e.getMessage(), e);
        }
    }

    private ObservedSession observed(GnomeDesktop desktop) {
        return new ObservedSession(
                desktop.key(),
                desktop.user(),
                lastInput(desktop.key()).isPresent() ? ObservedState.ACTIVE : ObservedState.DISCONNECTED,
                Optional.empty(),
                Instant.now().minus(clock.sinceBoot().minus(desktop.started())));
    }

    private Optional<Duration> lastInput(String key) {
        return Optional.ofNullable(screens.get(key)).flatMap(Screen::lastInput);
    }

    @Override
    public boolean hasDesktopsOnly() {
        return true;
    }

    @Override
    public Map<String, Long> leaders() {
        return latest.values().stream().collect(Collectors.toMap(GnomeDesktop::key, GnomeDesktop::leader));
    }

    /** A lock that cannot be read counts as one of this moment. */
    @Override
    public Optional<Duration> locked(String key) {
        GnomeDesktop desktop = latest.get(key);
        try {
            return desktop == null ? Optional.empty() : desktop.locked();
        } catch (IOException e) {
            LOG.warn("cannot read the lock of the session key={}", key, e);
            return Optional.of(clock.sinceBoot());
        }
    }

    @Override
    public boolean takeCrash(String key) {
        return folder.resolve(key + ".crashed").toFile().delete();
    }

    @Override
    public Duration idleTime(ObservedSession session) throws SessionSourceException {
        return clock.sinceBoot().minus(lastInput(session.key()).orElseThrow(() -> failed("the client is gone")));
    }

    @Override
    public void end(String key) throws SessionSourceException {
        if (find(key).isPresent()) {
            Optional<String> failure =
                    SYSTEMD.failureOf(List.of("systemctl", "stop", "--no-block", GnomeDesktop.unit(key)));
            if (failure.isPresent() && find(key).isPresent()) {
                throw failed(failure.get());
            }
        }
    }

    /** The leader kills a desktop that does not end. The user's other processes go with the login. */
    @Override
    public void reset(String key) throws SessionSourceException {
        end(key);
    }

    @Override
    public void disconnect(String key) {
        Optional.ofNullable(screens.get(key)).ifPresent(this::detach);
    }

    @Override
    public void message(String key, UserMessage message) throws SessionSourceException {
        GnomeDesktop desktop = find(key).orElseThrow(() -> failed("the session is gone"));
        ProcessBuilder asUser = new ProcessBuilder(
                        "setpriv",
                        "--reuid=" + desktop.uid(),
                        "--regid=" + desktop.gid(),
                        "--clear-groups",
                        SessionScripts.installed("gnome/message").toString(),
                        Long.toString(message.lifetime().toSeconds()))
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD);
        asUser.environment().clear();
        asUser.environment().put("XDG_RUNTIME_DIR", "/run/user/" + desktop.uid());
        try (ChildProcess program = ChildProcess.start(asUser)) {
            program.sendInput(message.title() + "\n" + message.text());
            if (!program.awaitExit(TIME_LIMIT) || program.exitStatus() != 0) {
                throw failed("GNOME Shell did not take the message");
            }
        } catch (IOException e) {
            throw new SessionSourceException(Kind.UNAVAILABLE, "cannot run setpriv: " + ProgramErrors.message(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SessionSourceException(Kind.FAILED, "interrupted while a message was shown", e);
        }
    }

    /** Looks in the list, since a key comes from the brokers and must not become a path. */
    private Optional<GnomeDesktop> find(String key) throws SessionSourceException {
        try {
            return desktops().stream()
                    .filter(desktop -> desktop.key().equals(key))
                    .findFirst();
        } catch (IOException e) {
            throw new SessionSourceException(Kind.UNAVAILABLE, "cannot read " + e.getMessage(), e);
        }
    }

    private static SessionSourceException failed(String why) {
        return new SessionSourceException(Kind.FAILED, why);
    }
}
