package io.usher.node.agent.session;

import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import io.usher.node.process.BootClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The logons that utmp records, for machines without systemd-logind. Safe for use by several threads.
 *
 * <p>A program that crashes leaves its record behind, so that a record counts only while its process runs and is not
 * younger than the record. A logon whose terminal was not used for half an hour is idle, as for logind. A logon is
 * ended through its process, which is killed if it ignores the first signal, as shells do; the closed terminal then
 * ends the programs on it. Utmp cuts names of users after 32 bytes, and knows no clients that could be disconnected.
 */
public final class UtmpSessionSource implements SessionSource {
    private static final Duration TIME_LIMIT = Duration.ofSeconds(5);
    private static final int MAXIMUM_OUTPUT_BYTES = 4 << 20;
    private static final Duration IDLE_AFTER = Duration.ofMinutes(30);
    /** A process that still exists this long after it was asked to end is killed at the next request. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /**
     * Tolerance: records have whole seconds, and starts of processes hundredths, counted from a boot time that is
     * imprecise as well.
     */
    private static final Duration PRECISION = Duration.ofSeconds(2);

    private final Places places;
    private final ProcessTable processes;
    private final ProcessSignals signals;
    private final BootClock clock;
    private final OverdueRequests ends;
    private final TerminalMessages terminals;
    private final BoundedCommand runner = new BoundedCommand(TIME_LIMIT, MAXIMUM_OUTPUT_BYTES);
    private final DesktopMessages desktops = new DesktopMessages();
    /** Start time of the process of each running logon, by key. */
    private Map<String, Long> startTicks = Map.of();

    /**
     * Where this source reads.
     *
     * @param records file of utmp
     * @param proc processes
     * @param devices terminals
     * @param owners owners of processes and terminals
     */
    record Places(Path records, Path proc, Path devices, OwnerNames owners) {}

    /** Creates a source for the machine that this process runs on. */
    public UtmpSessionSource(BootClock clock) {
        this(
                new Places(Path.of("/run/utmp"), Path.of("/proc"), Path.of("/dev"), OwnerNames.real()),
                ProcessSignals.real(),
                clock);
    }

    UtmpSessionSource(Places places, ProcessSignals signals, BootClock clock) {
        this.places = places;
        this.processes = new ProcessTable(places.proc(), places.owners());
        this.signals = signals;
        this.clock = clock;
        this.ends = new OverdueRequests(clock);
        this.terminals = new TerminalMessages(places.devices());
    }

    @Override
    public List<ObservedSession> observe() throws SessionSourceException {
        try {
            List<ObservedSession> sessions = new ArrayList<>();
            for (UtmpRecord logon : logons()) {
                sessions.add(observed(logon));
            }
            sessions.sort(Comparator.comparing(ObservedSession::key));
            return sessions;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    @Override
    public void end(String key) throws SessionSourceException {
        Optional<UtmpRecord> logon = find(key);
        if (logon.isPresent() && ends.isOverdue(key, TIMEOUT)) {
            signals.kill(logon.get().pid());
        } else if (logon.isPresent()) {
            signals.terminate(logon.get().pid());
        }
    }

    @Override
    public void disconnect(String key) throws SessionSourceException {
        throw SessionSourceException.unsupported(
                "disconnect clients: utmp does not support it; use 'source: command' with a program that does");
    }

    @Override
    public void reset(String key) throws SessionSourceException {
        Optional<UtmpRecord> logon = find(key);
        if (logon.isPresent()) {
            signals.kill(logon.get().pid());
        }
    }

    @Override
    public void message(String key, UserMessage message) throws SessionSourceException {
        UtmpRecord logon = find(key)
                .orElseThrow(
                        () -> new SessionSourceException(SessionSourceException.Kind.FAILED, "the session is gone"));
        Optional<Integer> display = logon.display();
        if (display.isPresent()) {
            desktops.show(logon.user(), display.get(), message);
        } else {
            terminals.show(logon.line(), message);
        }
    }

    private Optional<UtmpRecord> find(String key) throws SessionSourceException {
        try {
            return logons().stream().filter(logon -> logon.key().equals(key)).findFirst();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private synchronized List<UtmpRecord> logons() throws SessionSourceException, IOException {
        // Read by a program, since the layout of the file differs between processor types.
        String dump =
                runner.run(List.of("utmpdump", places.records().toAbsolutePath().toString()));
        List<UtmpRecord> logons = new ArrayList<>();
        Map<String, Long> running = new HashMap<>();
        for (String line : dump.lines().toList()) {
            Optional<UtmpRecord> logon = UtmpRecord.parse(line);
            Optional<HostProcess> process =
                    logon.isPresent() ? processes.read(logon.get().pid()) : Optional.empty();
            if (process.isPresent() && belongs(process.get(), logon.get())) {
                logons.add(logon.get());
                running.put(logon.get().key(), process.get().startTicks());
            }
        }
        startTicks = running;
        ends.retain(running.keySet());
        return logons;
    }

    /** Whether a process is the one of a record, and not a later one with the same id. */
    private boolean belongs(HostProcess process, UtmpRecord logon) throws IOException {
        Long known = startTicks.get(logon.key());
        if (known != null) {
            // The time is not compared again: when the clock is set forward, every process seems to have begun later.
            return known == process.startTicks();
        }
        Instant started = Instant.now().minus(process.age(clock));
        return !started.isAfter(logon.since().plus(PRECISION)) || isAtOwnTerminal(process, logon);
    }

    /**
     * Whether the terminal of a record and its process still belong to its user. With this check an agent that starts
     * after the clock was set forward does not consider all logons ended. The terminal alone proves little, since it
     * may be reused by windows that leave no record.
     */
    private boolean isAtOwnTerminal(HostProcess process, UtmpRecord logon) throws IOException {
        Optional<Path> terminal = terminal(logon);
        if (terminal.isEmpty() || !places.owners().of(terminal.get()).equals(logon.user())) {
            return false;
        }
        return processes
                .inFull(process)
                .filter(full -> isOf(full, logon.user()))
                .isPresent();
    }

    /** Servers name the user in their title while they run as another one: "sshd: alice [priv]". */
    private static boolean isOf(HostProcess process, String user) {
        return process.user().equals(user)
                || process.arguments().stream()
                        .flatMap(argument -> Stream.of(argument.split("[ @]")))
                        .anyMatch(user::equals);
    }

    private Optional<Path> terminal(UtmpRecord logon) {
        Path terminal = places.devices().resolve(logon.line()).normalize();
        return Optional.of(terminal).filter(path -> path.startsWith(places.devices()) && Files.exists(path));
    }

    private ObservedSession observed(UtmpRecord logon) throws SessionSourceException, IOException {
        try {
            return new ObservedSession(
                    logon.key(),
                    new UserName(logon.user()),
                    isIdle(logon) ? ObservedState.IDLE : ObservedState.ACTIVE,
                    logon.host(),
                    logon.since());
        } catch (IllegalArgumentException e) {
            throw new SessionSourceException(
                    SessionSourceException.Kind.MALFORMED, "expected a logon, found " + e.getMessage(), e);
        }
    }

    private boolean isIdle(UtmpRecord logon) throws IOException {
        Optional<Path> terminal = terminal(logon);
        return terminal.isPresent()
                && Files.readAttributes(terminal.get(), BasicFileAttributes.class)
                        .lastAccessTime()
                        .toInstant()
                        .isBefore(Instant.now().minus(IDLE_AFTER));
    }

    private static SessionSourceException unreadable(IOException e) {
        return new SessionSourceException(
                SessionSourceException.Kind.UNAVAILABLE, "cannot read logons: " + e.getMessage(), e);
    }
}
