package io.usher.node.agent.session;

import com.google.common.collect.ImmutableMultimap;
import com.google.common.collect.Multimap;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import io.usher.node.process.BootClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sessions of users that systemd-logind knows, of every kind: remote desktops, display managers, SSH, consoles.
 * Reads them from {@code loginctl}, whose properties are the documented interface. Safe for use by several threads.
 *
 * <p>A session is idle when logind says so, and disconnected when another session has its seat, or when it is a session
 * of xrdp without a client. A session that logind calls closing has ended, though some of its processes still run.
 * Logind does not track clients, so this source cannot disconnect them.
 */
public final class LogindSessionSource implements SessionSource {
    private static final Duration TIME_LIMIT = Duration.ofSeconds(5);
    private static final int MAXIMUM_OUTPUT_BYTES = 4 << 20;
    private static final Pattern X_DISPLAY = Pattern.compile(":(\\d{1,6})(\\.\\d+)?");
    private static final List<String> PROPERTIES = List.of(
            "Id",
            "Name",
            "Class",
            "State",
            "Seat",
            "TTY",
            "Display",
            "RemoteHost",
            "IdleHint",
            "TimestampMonotonic",
            "Leader");

    private final String loginctl;
    private final BootClock clock;
    private final TerminalMessages terminals;
    private final DetachedDisplays xrdp;
    private final BoundedCommand runner = new BoundedCommand(TIME_LIMIT, MAXIMUM_OUTPUT_BYTES);
    private final DesktopMessages desktops = new DesktopMessages();
    private volatile Map<String, Long> leaders = Map.of();

    /** Creates a source for the machine that this process runs on. */
    public LogindSessionSource(BootClock clock) {
        this("loginctl", clock, new TerminalMessages(Path.of("/dev")), new XrdpSessionSource(clock)::detachedDisplays);
    }

    LogindSessionSource(String loginctl, BootClock clock, TerminalMessages terminals, DetachedDisplays xrdp) {
        this.loginctl = loginctl;
        this.clock = clock;
        this.terminals = terminals;
        this.xrdp = xrdp;
    }

    /**
     * {@inheritDoc}
     *
     * <p>If a session ends between the two queries to logind, this call fails, and the next one omits the session.
     */
    @Override
    public List<ObservedSession> observe() throws SessionSourceException {
        List<ObservedSession> sessions = new ArrayList<>();
        List<Logon> logons = logons();
        Multimap<String, Integer> detached =
                logons.stream().anyMatch(logon -> logon.display().isPresent())
                        ? xrdp.byOwner()
                        : ImmutableMultimap.of();
        Map<String, Long> found = new HashMap<>();
        for (Logon logon : logons) {
            if (!logon.value("State").equals("closing")) {
                sessions.add(observed(logon, Set.copyOf(detached.get(logon.value("Name")))));
                if (logon.value("Leader").matches("\\d{1,10}")) {
                    found.put(logon.key(), Long.valueOf(logon.value("Leader")));
                }
            }
        }
        leaders = Map.copyOf(found);
        sessions.sort(Comparator.comparing(ObservedSession::key));
        return sessions;
    }

    @Override
    public Map<String, Long> leaders() {
        return leaders;
    }

    /** Returns logind's ids of the sessions that have not ended, of any class. */
    public List<String> openIds() throws SessionSourceException {
        return all().stream()
                .filter(logon -> !logon.value("State").equals("closing"))
                .map(logon -> logon.value("Id"))
                .toList();
    }

    /** xrdp does not tell logind when a client leaves. */
    interface DetachedDisplays {
        Multimap<String, Integer> byOwner() throws SessionSourceException;
    }

    /** Makes logind end everything in the session; logind itself uses force if needed. */
    @Override
    public void end(String key) throws SessionSourceException {
        Optional<Logon> logon = find(key);
        if (logon.isPresent()) {
            runner.perform(List.of(loginctl, "terminate-session", logon.get().value("Id")));
        }
    }

    @Override
    public void disconnect(String key) throws SessionSourceException {
        throw SessionSourceException.unsupported(
                "disconnect clients: logind does not support it; use 'source: command' with a program that does");
    }

    @Override
    public void reset(String key) throws SessionSourceException {
        Optional<Logon> logon = find(key);
        if (logon.isPresent()) {
            runner.perform(List.of(
                    loginctl, "kill-session", "--signal=SIGKILL", logon.get().value("Id")));
        }
    }

    @Override
    public void message(String key, UserMessage message) throws SessionSourceException {
        Logon logon = find(key)
                .orElseThrow(
                        () -> new SessionSourceException(SessionSourceException.Kind.FAILED, "the session is gone"));
        Optional<Integer> display = logon.display();
        if (display.isPresent()) {
            desktops.show(logon.value("Name"), display.get(), message);
        } else if (!logon.value("TTY").isEmpty()) {
            terminals.show(logon.value("TTY"), message);
        } else {
            throw SessionSourceException.unsupported("show messages in a session without X display and terminal");
        }
    }

    private Optional<Logon> find(String key) throws SessionSourceException {
        for (Logon logon : logons()) {
            if (logon.key().equals(key)) {
                return Optional.of(logon);
            }
        }
        return Optional.empty();
    }

    /** Returns the sessions of users, without those of greeters, lock screens and services. */
    private List<Logon> logons() throws SessionSourceException {
        return all().stream()
                .filter(logon -> logon.value("Class").startsWith("user"))
                .toList();
    }

    private List<Logon> all() throws SessionSourceException {
        List<String> ids = runner.run(List.of(loginctl, "list-sessions", "--no-legend", "--no-pager"))
                .lines()
                .filter(line -> !line.isBlank())
                .map(line -> line.strip().split("\\s+", 2)[0])
                .toList();
        if (ids.isEmpty()) {
            return List.of(); // Without an id, loginctl would print its own properties.
        }
        List<String> command = new ArrayList<>(List.of(loginctl, "show-session", "--no-pager"));
        // One option for each property: unlike systemctl, loginctl interprets a list as the name of one property, and
        // prints nothing.
        PROPERTIES.forEach(property -> command.add("--property=" + property));
        command.addAll(ids);
        List<Logon> logons = new ArrayList<>();
        for (String block : runner.run(command).split("\n\\s*\n", -1)) {
            logons.add(Logon.parse(block));
        }
        return List.copyOf(logons);
    }

    private ObservedSession observed(Logon logon, Set<Integer> detached) throws SessionSourceException {
        Duration age = clock.sinceBoot().minus(Duration.ofNanos(1000 * logon.sinceBootMicros()));
        Optional<String> client = Optional.of(logon.value("RemoteHost")).filter(host -> !host.isEmpty());
        try {
            return new ObservedSession(
                    logon.key(),
                    new UserName(logon.value("Name")),
                    logon.state(detached),
                    client,
                    Instant.now().minus(age));
        } catch (IllegalArgumentException e) {
            throw malformed(String.valueOf(e.getMessage()));
        }
    }

    private static SessionSourceException malformed(String found) {
        return new SessionSourceException(
                SessionSourceException.Kind.MALFORMED, "expected properties of sessions from loginctl, found " + found);
    }

    /** The properties of one session. */
    private record Logon(Map<String, String> properties) {

        static Logon parse(String block) throws SessionSourceException {
            Map<String, String> properties = new HashMap<>();
            for (String line : block.lines().filter(line -> !line.isBlank()).toList()) {
                int equals = line.indexOf('=');
                if (equals < 1) {
                    throw malformed("'" + line + "'");
                }
                properties.put(line.substring(0, equals), line.substring(equals + 1));
            }
            for (String needed : List.of("Id", "Name", "Class", "State", "TimestampMonotonic")) {
                if (!properties.containsKey(needed)) {
                    throw malformed("none called " + needed);
                }
            }
            Logon logon = new Logon(properties);
            logon.sinceBootMicros();
            return logon;
        }

        String value(String property) {
            return properties.getOrDefault(property, "");
        }

        long sinceBootMicros() throws SessionSourceException {
            try {
                return Long.parseLong(value("TimestampMonotonic"));
            } catch (NumberFormatException e) {
                throw malformed("TimestampMonotonic=" + value("TimestampMonotonic"));
            }
        }

        /** Logind starts again with the first id when it restarts; the time since boot makes the key unique. */
        String key() throws SessionSourceException {
            return "logind-" + value("Id") + "-" + sinceBootMicros();
        }

        Optional<Integer> display() {
            Matcher display = X_DISPLAY.matcher(value("Display"));
            return display.matches() ? Optional.of(Integer.parseInt(display.group(1))) : Optional.empty();
        }

        ObservedState state(Set<Integer> detached) {
            boolean isInBackground = !value("Seat").isEmpty() && value("State").equals("online");
            if (isInBackground || display().filter(detached::contains).isPresent()) {
                return ObservedState.DISCONNECTED;
            }
            return value("IdleHint").equals("yes") ? ObservedState.IDLE : ObservedState.ACTIVE;
        }
    }
}
