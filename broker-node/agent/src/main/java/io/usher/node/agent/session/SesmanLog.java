package io.usher.node.agent.session;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds users who got no desktop because of the session host, in the log of xrdp's session manager: it accepted the
 * user's password and started no desktop. A mistyped password and a closed logon window do not count. Also finds the
 * sessions in which it started a program that the client named.
 *
 * <p>All of this is only a hint. Anyone can fail to log on under a colleague's name, and a line feed in that name adds
 * a line of their choice.
 */
final class SesmanLog {
    private static final Logger LOG = LoggerFactory.getLogger(SesmanLog.class);
    /** If the log grows by more than this between two reads, only its end is read. */
    private static final int MAXIMUM_BYTES = 1 << 20;

    private static final int MAXIMUM_USERS = 1_000;
    // Text that users have typed may appear anywhere after the beginning of a message.
    private static final String BEGINNING = "(?:\\[[^\\]]*] ?)++";
    private static final Pattern TAKEN = Pattern.compile(
            BEGINNING + "(?:\\+\\+ created session \\(access granted\\): username|Access permitted for user:) "
                    + "(.+?)(?:, ip .*)?");
    /** xrdp 0.10 logs no refusal; its user stays among those who wait. */
    private static final Pattern FULL =
            Pattern.compile(BEGINNING + "max concurrent session limit exceeded\\. login for user (.+) denied");

    private static final Pattern DENIED = Pattern.compile(BEGINNING
            + "(?:AUTHFAIL: user=|Access denied for user |login denied for user )"
            + "(.+?)(?: ip=.*| by your system admin)?");

    private static final Pattern NO_X_SERVER = Pattern.compile(BEGINNING
            + "(?:X server failed to start|X server -- no display in range|Timed out waiting for X server).*");

    private static final Pattern BACK = Pattern.compile(BEGINNING + "\\+\\+ reconnected session: username (.+?), .*");
    /** As xrdp 0.9 and 0.10 say it. */
    private static final String STARTING = "(?:Starting|Using)";

    private static final Pattern STARTED =
            Pattern.compile(BEGINNING + STARTING + " [a-z ]*window manager .*", Pattern.DOTALL);
    private static final Pattern NEW_DISPLAY =
            Pattern.compile(BEGINNING + "Starting X server on display (\\d{1,4}):.*");
    private static final Pattern ALTERNATE_SHELL = Pattern.compile(
            BEGINNING + STARTING + " user requested window manager on display (\\d{1,4})[a-z ]*: (.*)", Pattern.DOTALL);

    /** Since when each user with an accepted password has waited for a desktop. */
    private final Map<String, Duration> waiting = new TreeMap<>();
    /** When each user was last refused by a host that is full or starts no X server. */
    private final Map<String, Duration> sentAway = new TreeMap<>();

    private final Map<String, Duration> accepted = new TreeMap<>();

    /** When the password or the account of each user was last refused. */
    private final Map<String, Duration> denied = new TreeMap<>();

    /** The program that the client named, by the number of the display. */
    private final Map<Integer, String> alternateShells = new TreeMap<>();

    private Optional<Path> read = Optional.empty();
    private long position;
    private boolean hasWarned;
    private volatile Map<String, Duration> latest = Map.of();

    /** Returns the users who got no desktop, with the time, as last read. */
    Map<String, Duration> unserved() {
        return latest;
    }

    /** See {@link XrdpStatus#accepted}. */
    synchronized Map<String, Duration> accepted() {
        return Map.copyOf(accepted);
    }

    /** See {@link XrdpStatus#denied}. */
    synchronized Map<String, Duration> denied() {
        return Map.copyOf(denied);
    }

    /** See {@link XrdpStatus#failed}. */
    synchronized Map<String, Duration> failed() {
        return Map.copyOf(sentAway);
    }

    /** Returns the program that a client had started on a display in place of the window manager, as last read. */
    synchronized Optional<String> alternateShell(int display) {
        return Optional.ofNullable(alternateShells.get(display));
    }

    /** Reads the lines added since the last call; the first call skips the existing ones, which are old. */
    synchronized void read(Path file, Duration now) {
        if (accepted.size() > MAXIMUM_USERS) {
            accepted.clear(); // Only now, so that no flood of lines removes an entry before it was seen.
        }
        try (FileChannel log = FileChannel.open(file, StandardOpenOption.READ)) {
            long size = log.size();
            if (!read.equals(Optional.of(file))) {
                read = Optional.of(file);
                position = size;
            }
            // A shorter file is a new log.
            position = Math.max(size < position ? 0 : position, size - MAXIMUM_BYTES);
            ByteBuffer added = ByteBuffer.allocate((int) (size - position));
            while (added.hasRemaining() && log.read(added, position + added.position()) > 0) {}
            int whole = endOfLastLine(added);
            position += whole;
            new String(added.array(), 0, whole, StandardCharsets.UTF_8).lines().forEach(line -> hear(line, now));
            publish();
            hasWarned = false;
        } catch (IOException e) {
            if (!hasWarned) {
                hasWarned = true;
                LOG.warn(
                        "cannot read the log of xrdp; users who get no desktop do not count against this host: {}",
                        e.toString());
            }
        }
    }

    private static int endOfLastLine(ByteBuffer text) {
        int end = text.position();
        while (end > 0 && text.get(end - 1) != '\n') {
            end--;
        }
        return end;
    }

    private void hear(String line, Duration now) {
        user(TAKEN, line).ifPresent(user -> {
            waiting.put(user, now);
            accepted.put(user, now);
            denied.remove(user);
        });
        user(DENIED, line).ifPresent(user -> denied.put(user, now));
        if (NO_X_SERVER.matcher(line).matches()) {
            // The line does not name the user, so it is taken to mean all who wait.
            waiting.keySet().forEach(user -> sentAway.put(user, now));
        }
        user(FULL, line).ifPresent(user -> sentAway.put(user, now));
        user(BACK, line).ifPresent(user -> {
            waiting.remove(user);
            accepted.put(user, now);
            denied.remove(user);
        });
        if (STARTED.matcher(line).matches()) {
            // The line does not name the user. Since the host does start desktops, all waiting users count as served.
            waiting.clear();
        }
        Matcher display = NEW_DISPLAY.matcher(line);
        if (display.matches()) {
            alternateShells.remove(Integer.parseInt(display.group(1)));
        }
        Matcher shell = ALTERNATE_SHELL.matcher(line);
        if (shell.matches()) {
            alternateShells.put(Integer.parseInt(shell.group(1)), shell.group(2));
        }
    }

    private void publish() {
        Map<String, Duration> all = new TreeMap<>(waiting);
        all.putAll(sentAway);
        if (all.size() > MAXIMUM_USERS) {
            waiting.clear();
            sentAway.clear();
        }
        if (denied.size() > MAXIMUM_USERS) {
            denied.clear();
        }
        latest = Map.copyOf(all);
    }

    private static Optional<String> user(Pattern pattern, String line) {
        Matcher matcher = pattern.matcher(line);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }
}
