package io.usher.node.agent.slice;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects the session host from the out-of-memory killer, and takes the protection from the users' programs that
 * inherit it. A setting of its units would need a restart, which ends all desktops, and would protect every session.
 */
final class OomScores {
    static final List<String> SESSION_HOSTS = List.of("xrdp.service", "xrdp-sesman.service");

    private static final Logger LOG = LoggerFactory.getLogger(OomScores.class);
    /** As in usher-agent.service. */
    private static final int PROTECTED = -900;

    private final ControlGroups groups;
    private boolean isRefused;
    private boolean isStopped;

    OomScores(ControlGroups groups) {
        this.groups = groups;
    }

    synchronized void adjust() throws IOException {
        Set<Long> system = groups.systemUids();
        for (String unit : SESSION_HOSTS) {
            for (long pid : ControlGroups.pids(service(unit))) {
                // Without pam_systemd, sessions stay in this unit.
                if (!isStopped && isOfSystem(pid, system)) {
                    protect(pid);
                } else if (score(pid) < 0) {
                    set(pid, 0);
                }
            }
        }
        expose(service("usher-agent.service"), system);
        for (long uid : groups.users()) {
            expose(groups.slice(uid), system);
        }
    }

    /** Without the agent, new sessions would keep the protection. */
    synchronized void stop() throws IOException {
        isStopped = true;
        adjust();
    }

    private void protect(long pid) {
        if (!isRefused && score(pid) > PROTECTED) {
            set(pid, PROTECTED);
        }
    }

    /** When root raises a score, its user cannot lower it again. */
    private void expose(Path group, Set<Long> system) throws IOException {
        for (long pid : ControlGroups.pids(group)) {
            if (score(pid) < 0 && !isOfSystem(pid, system)) {
                set(pid, 0);
            }
        }
    }

    private boolean isOfSystem(long pid, Set<Long> system) {
        return UserProcess.read(groups.proc(), pid)
                .flatMap(UserProcess::uid)
                .filter(system::contains)
                .isPresent();
    }

    private int score(long pid) {
        String text = UserProcess.text(file(pid)).strip();
        return text.isEmpty() ? 0 : Integer.parseInt(text);
    }

    private void set(long pid, int score) {
        try {
            Files.writeString(
                    file(pid), Integer.toString(score), StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
        } catch (IOException e) {
            if (!isRefused && Files.exists(file(pid))) {
                isRefused = true;
                LOG.warn("cannot protect xrdp from the out-of-memory killer, as in a container: {}", e.getMessage());
            }
        }
    }

    private Path file(long pid) {
        return groups.proc().resolve(pid + "/oom_score_adj");
    }

    private Path service(String unit) {
        return groups.tree().resolve("system.slice").resolve(unit);
    }
}
