package io.usher.node.agent.slice;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A running unit of systemd in a user's slice.
 *
 * @param directory its control group
 * @param processes may miss those that live only for a moment
 */
record Unit(Path directory, Kind kind, List<UserProcess> processes) {
    private static final Pattern CPU = Pattern.compile("^usage_usec (\\d+)$", Pattern.MULTILINE);
    private static final Pattern OWN_MEMORY = Pattern.compile("^(?:anon|shmem|kernel) (\\d+)$", Pattern.MULTILINE);

    /** All but the first are units of the user's service manager. */
    enum Kind {
        /** The scope of a logind session. */
        LOGIN,
        /** Processes that were moved there, as terminals and tmux do with their shells. */
        SCOPE,
        /** A service that the system provides for desktops, such as the session bus or the sound server. */
        DESKTOP_SERVICE,
        /** A service of the user's own, as from systemd-run. */
        OWN_SERVICE
    }

    String name() {
        return String.valueOf(directory.getFileName());
    }

    long startTicks() {
        return processes.stream().mapToLong(UserProcess::startTicks).min().orElse(Long.MAX_VALUE);
    }

    /** The id of its logind session, if that is known. Services inherit their environment from the manager. */
    Optional<String> loginId() {
        return switch (kind) {
            case LOGIN -> Optional.of(name().replaceAll("^session-|\\.scope$", ""));
            case SCOPE ->
                processes.stream()
                        .flatMap(process -> process.loginId().stream())
                        .findFirst();
            case DESKTOP_SERVICE, OWN_SERVICE -> Optional.empty();
        };
    }

    boolean hasDetached() {
        return kind == Kind.OWN_SERVICE || processes.stream().anyMatch(UserProcess::isDetached);
    }

    /** The kernel counts this even without the cpu controller. */
    static long cpuMicros(Path group) {
        return sum(CPU, group.resolve("cpu.stat"));
    }

    /** The memory that the kernel cannot drop; 0 without the memory controller. */
    static long accountedBytes(Path group) {
        return sum(OWN_MEMORY, group.resolve("memory.stat"));
    }

    long memoryBytes() {
        long accounted = accountedBytes(directory);
        return accounted > 0
                ? accounted
                : processes.stream().mapToLong(UserProcess::memoryBytes).sum();
    }

    private static long sum(Pattern numbers, Path file) {
        return numbers.matcher(UserProcess.text(file))
                .results()
                .mapToLong(number -> Long.parseLong(number.group(1)))
                .sum();
    }
}
