package io.usher.node.agent.slice;

import io.usher.node.agent.session.SystemAccounts;
import io.usher.node.agent.slice.Unit.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the slices of users from the tree of control groups, version 2. Needs no controller. */
record ControlGroups(Path root) {
    private static final Pattern SLICE = Pattern.compile("user-(\\d{1,10})\\.slice");
    private static final Pattern LOGIN =
            Pattern.compile("^0::/user\\.slice/user-(\\d{1,10})\\.slice/session-(\\w+)\\.scope$", Pattern.MULTILINE);
    /** Users can make groups below their service manager at will. */
    private static final int MAX_GROUPS = 4_096;

    Path proc() {
        return root.resolve("proc");
    }

    Path tree() {
        Path hybrid = root.resolve("sys/fs/cgroup/unified");
        return Files.isDirectory(hybrid) ? hybrid : root.resolve("sys/fs/cgroup");
    }

    Path slice(long uid) {
        return tree().resolve("user.slice/user-" + uid + ".slice");
    }

    Set<Long> systemUids() throws IOException {
        return new SystemAccounts(root.resolve("etc"), proc().resolve("self")).uids();
    }

    /** The people who have a slice. */
    List<Long> users() throws IOException {
        Set<Long> system = systemUids();
        return children(tree().resolve("user.slice")).stream()
                .map(group -> SLICE.matcher(String.valueOf(group.getFileName())))
                .filter(Matcher::matches)
                .map(slice -> Long.valueOf(slice.group(1)))
                .filter(uid -> !system.contains(uid))
                .toList();
    }

    /** May ask a directory service. Java gives only the name of a file's owner, and some processes appear as root's. */
    String name(long uid) throws IOException {
        for (long pid : pids(slice(uid))) {
            Path process = proc().resolve(Long.toString(pid));
            try {
                String name = Files.getOwner(process).getName();
                if (Integer.toUnsignedLong((Integer) Files.getAttribute(process, "unix:uid")) == uid
                        && !name.equals("root")) {
                    return name;
                }
            } catch (IOException e) {
                if (Files.exists(process)) {
                    throw e;
                }
            }
        }
        return Long.toString(uid);
    }

    /**
     * The login that a process has opened. Empty if it is only part of one, as when an administrator has started the
     * session host in a shell, whose login then holds the desktops of all users.
     */
    Optional<Login> loginOf(long leader) throws IOException {
        Matcher scope = LOGIN.matcher(UserProcess.text(proc().resolve(leader + "/cgroup")));
        if (!scope.find() || systemUids().contains(Long.valueOf(scope.group(1)))) {
            return Optional.empty();
        }
        long uid = Long.parseLong(scope.group(1));
        long start = unit(scope(uid, scope.group(2)), Kind.LOGIN).startTicks();
        return UserProcess.read(proc(), leader)
                .filter(process -> process.startTicks() == start)
                .map(process -> new Login(uid, scope.group(2), start));
    }

    Path scope(long uid, String loginId) {
        return slice(uid).resolve("session-" + loginId + ".scope");
    }

    /** The running units of a user, without the service manager itself. */
    List<Unit> units(long uid) throws IOException {
        List<Unit> units = new ArrayList<>();
        Deque<Path> open = new ArrayDeque<>(children(slice(uid)));
        for (int seen = 0; seen < MAX_GROUPS && !open.isEmpty(); seen++) {
            Path group = open.removeFirst();
            String name = String.valueOf(group.getFileName());
            boolean isOfSystem = slice(uid).equals(group.getParent());
            if (!isPopulated(group) || name.equals("init.scope")) {
                continue;
            }
            if (name.endsWith(".slice") || (isOfSystem && name.startsWith("user@"))) {
                open.addAll(children(group));
            } else {
                units.add(unit(group, isOfSystem && name.startsWith("session-") ? Kind.LOGIN : kind(name)));
            }
        }
        return units;
    }

    private Kind kind(String name) {
        if (!name.endsWith(".service")) {
            return Kind.SCOPE;
        }
        // Generators and the bus make up the names of the first two.
        boolean isProvided = name.startsWith("app-")
                || name.startsWith("dbus-")
                || Files.exists(root.resolve("usr/lib/systemd/user").resolve(name.replaceFirst("@.*", "@.service")));
        return isProvided ? Kind.DESKTOP_SERVICE : Kind.OWN_SERVICE;
    }

    private Unit unit(Path group, Kind kind) throws IOException {
        return new Unit(
                group,
                kind,
                pids(group).stream()
                        .flatMap(pid -> UserProcess.read(proc(), pid).stream())
                        .toList());
    }

    /** The processes of a group and of those below it. */
    static List<Long> pids(Path top) throws IOException {
        List<Long> pids = new ArrayList<>();
        Deque<Path> open = new ArrayDeque<>(List.of(top));
        for (int seen = 0; seen < MAX_GROUPS && !open.isEmpty(); seen++) {
            Path group = open.removeFirst();
            UserProcess.text(group.resolve("cgroup.procs")).lines().forEach(pid -> pids.add(Long.valueOf(pid)));
            open.addAll(children(group));
        }
        return pids;
    }

    static boolean isPopulated(Path group) {
        return UserProcess.text(group.resolve("cgroup.events")).contains("populated 1");
    }

    /** Kills all processes of a group at once, so that none can escape by forking. Needs Linux 5.14 for that. */
    static void kill(Path group) throws IOException {
        try {
            Files.writeString(group.resolve("cgroup.kill"), "1", StandardOpenOption.WRITE);
        } catch (IOException olderKernelOrGone) {
            pids(group).forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
        }
    }

    /** None for a group that is gone, or whose path is too long to open. */
    private static List<Path> children(Path group) throws IOException {
        try (Stream<Path> entries = Files.list(group)) {
            return entries.filter(Files::isDirectory).sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            if (Files.isDirectory(group)) {
                throw new IOException("cannot list " + group, e);
            }
            return List.of();
        }
    }
}
