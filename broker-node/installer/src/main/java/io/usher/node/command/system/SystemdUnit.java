package io.usher.node.command.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A service as systemd manages it.
 *
 * @param name with its ending
 */
public record SystemdUnit(String name, SystemPrograms programs) {
    /** The precision of the process start times that the system reports. */
    private static final Duration UNCERTAINTY = Duration.ofSeconds(2);

    /**
     * Whether systemd runs and knows the service.
     *
     * @param root of the machine
     */
    public boolean isManaged(Path root) {
        return Files.isDirectory(root.resolve("run/systemd/system"))
                && programs.ask("systemctl", "cat", name).isPresent();
    }

    public boolean isEnabled() {
        return programs.ask("systemctl", "is-enabled", name).isPresent();
    }

    /** Whether it runs and has read this file since the file was changed. */
    public boolean isRunningWith(Path file) {
        Map<String, String> state = state();
        try {
            Instant changed = Files.getLastModifiedTime(file).toInstant().minus(UNCERTAINTY);
            long process = Long.parseLong(state.getOrDefault("MainPID", "0"));
            return "active".equals(state.get("ActiveState"))
                    && ProcessHandle.of(process)
                            .flatMap(handle -> handle.info().startInstant())
                            .filter(start -> !start.isBefore(changed))
                            .isPresent();
        } catch (IOException | NumberFormatException e) {
            return false;
        }
    }

    public void enable() {
        programs.run("systemctl", "enable", name);
    }

    /** Restarts the service, and optionally waits until it has started. */
    public void restart(boolean isAwaited) {
        if (isAwaited) {
            programs.run("systemctl", "restart", name);
        } else {
            programs.run("systemctl", "restart", "--no-block", name);
        }
    }

    /** Sends SIGHUP to its main process, if it runs. Its other processes would end on that signal. */
    public void hangUp() {
        if ("active".equals(state().get("ActiveState"))) {
            programs.run("systemctl", "kill", "--kill-who=main", "--signal=HUP", name);
        }
    }

    /** Stops it for good. */
    public void disable() {
        programs.run("systemctl", "disable", "--now", name);
    }

    /** Why it ended and is not started again; empty while it runs or is being started. */
    public Optional<String> failure() {
        return "failed".equals(state().get("ActiveState"))
                ? Optional.of("the service failed: " + lastLogLines())
                : Optional.empty();
    }

    /** The end of its log. */
    public String lastLogLines() {
        String log = programs.ask("journalctl", "--unit", name, "--lines", "3", "--output", "cat")
                .orElse("");
        return log.isBlank() ? "see 'journalctl -u " + name + "'" : log.strip();
    }

    private Map<String, String> state() {
        return programs.ask("systemctl", "show", "--property=ActiveState,MainPID", name)
                .orElse("")
                .lines()
                .filter(line -> line.contains("="))
                .collect(Collectors.toMap(
                        line -> line.substring(0, line.indexOf('=')),
                        line -> line.substring(line.indexOf('=') + 1),
                        (first, second) -> second));
    }
}
