package io.usher.node.agent.slice;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A process in a user's slice. Its name, environment and signals are its user's choice, so they decide only about that
 * user's own processes. Once it has ended, it has no properties.
 *
 * @param directory its directory in /proc
 * @param startTicks start after boot
 * @param isBlocked whether it waits in the kernel, where reading its memory could wait as long
 */
record UserProcess(Path directory, long pid, String name, long startTicks, boolean isBlocked) {
    private static final Pattern UID = Pattern.compile("\nUid:\t(\\d+)");
    private static final Pattern IGNORES_SIGHUP = Pattern.compile("\nSigIgn:\t\\p{XDigit}*[13579bdf]\n");
    private static final Pattern OWN_MEMORY = Pattern.compile("\nRss(?:Anon|Shmem):\\s+(\\d+) kB");
    private static final Pattern TERMINAL = Pattern.compile("\0TERM=(?!dumb\0)[^\0]");
    private static final Pattern LOGIN = Pattern.compile("\0XDG_SESSION_ID=([^\0]+)");
    private static final int START_FIELD = 19;

    static Optional<UserProcess> read(Path proc, long pid) {
        Path directory = proc.resolve(Long.toString(pid));
        String stat = text(directory.resolve("stat"));
        int close = stat.lastIndexOf(')');
        if (close < 0) {
            return Optional.empty();
        }
        String[] fields = stat.substring(close + 1).strip().split(" ", -1);
        byte[] name = stat.substring(stat.indexOf('(') + 1, close).getBytes(StandardCharsets.ISO_8859_1);
        return Optional.of(new UserProcess(
                directory,
                pid,
                new String(name, StandardCharsets.UTF_8).replaceAll("\\p{C}", "?"),
                Long.parseLong(fields[START_FIELD]),
                fields[0].equals("D")));
    }

    /** Reads a file of the kernel; empty if its process or control group is gone, or it has no such file. */
    static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException gone) {
            return "";
        }
    }

    Optional<Long> uid() {
        return UID.matcher(status()).results().findFirst().map(uid -> Long.valueOf(uid.group(1)));
    }

    boolean isRoot() {
        return uid().equals(Optional.of(0L));
    }

    long memoryBytes() {
        return OWN_MEMORY
                .matcher(status())
                .results()
                .mapToLong(kibibytes -> Long.parseLong(kibibytes.group(1)) << 10)
                .sum();
    }

    /**
     * Whether its user wants it to outlive the desktop. Closing a terminal hangs up on its programs, so one that is
     * left from a terminal was detached, as with setsid or tmux. Elsewhere it takes nohup.
     */
    boolean isDetached() {
        return IGNORES_SIGHUP.matcher(status()).find()
                || TERMINAL.matcher(environment()).find();
    }

    /** The id of the logind session that it descends from. */
    Optional<String> loginId() {
        return LOGIN.matcher(environment()).results().findFirst().map(id -> id.group(1));
    }

    private String status() {
        return text(directory.resolve("status"));
    }

    private String environment() {
        return isBlocked ? "" : "\0" + text(directory.resolve("environ"));
    }
}
