package io.usher.node.agent.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The control group (cgroup) of the container that this process runs in, for one controller of the kernel: the group of
 * the first process there, not that of the agent, whose service may have limits that no session has. The limits of the
 * groups above it apply as well, as far as they are visible.
 *
 * @param levels directories of the group and of those above it, the innermost first; empty where there is none
 * @param isUnified whether the files are those of version 2
 */
record ControlGroup(List<Path> levels, boolean isUnified) {
    /** The groups in which systemd runs itself, beside everything that it starts. */
    private static final String OF_SYSTEMD = "/init.scope";

    // Fields of /proc/self/mountinfo before and after its separator.
    private static final int ROOT = 3;
    private static final int MOUNT_POINT = 4;
    private static final int SUPER_OPTIONS = 2;

    private static final String UNIFIED = "cgroup2";

    ControlGroup {
        levels = List.copyOf(levels);
    }

    /** A mounted hierarchy: which group is at the top, and where. */
    private record Mount(String type, List<String> options, String root, Path point) {}

    /**
     * Finds the group.
     *
     * @param controller name of the controller, such as {@code memory}. Version 1 has a hierarchy for each; where there
     *     is none, version 2 has one for all
     */
    static ControlGroup find(Path proc, String controller) throws IOException {
        List<Mount> mounts = mounts(read(proc.resolve("self/mountinfo")).orElse(""));
        Optional<Mount> own = mounts.stream()
                .filter(mount ->
                        mount.type().equals("cgroup") && mount.options().contains(controller))
                .findFirst();
        Optional<Mount> mount = own.or(() ->
                mounts.stream().filter(found -> found.type().equals(UNIFIED)).findFirst());
        if (mount.isEmpty()) {
            return new ControlGroup(List.of(), true);
        }
        String groups = read(proc.resolve("1/cgroup")).orElse("");
        String path = pathOf(groups, own.isPresent() ? controller : "");
        return new ControlGroup(levels(mount.get(), path), own.isEmpty());
    }

    private static List<Mount> mounts(String mountinfo) {
        List<Mount> mounts = new ArrayList<>();
        for (String line : mountinfo.lines().toList()) {
            int separator = line.indexOf(" - ");
            String[] fields = line.split(" ", -1);
            String[] source = separator < 0
                    ? new String[0]
                    : line.substring(separator + " - ".length()).split(" ", -1);
            if (source.length > SUPER_OPTIONS && fields.length > MOUNT_POINT && source[0].startsWith("cgroup")) {
                mounts.add(new Mount(
                        source[0],
                        Arrays.asList(source[SUPER_OPTIONS].split(",", -1)),
                        fields[ROOT],
                        Path.of(fields[MOUNT_POINT])));
            }
        }
        return mounts;
    }

    /** Reads the path of a group from {@code /proc/1/cgroup}: lines of number, controllers and path. */
    private static String pathOf(String groups, String controller) {
        return groups.lines()
                .map(line -> line.split(":", 3))
                .filter(fields -> fields.length == 3
                        && Arrays.asList(fields[1].split(",", -1)).contains(controller))
                .map(fields -> fields[2])
                .findFirst()
                .orElse("/");
    }

    private static List<Path> levels(Mount mount, String path) {
        String group = path.endsWith(OF_SYSTEMD) ? path.substring(0, path.length() - OF_SYSTEMD.length()) : path;
        String root = mount.root().equals("/") ? "" : mount.root();
        // Where the container's own group is mounted, its path may be given as the machine sees it, or with '..'.
        boolean isBelow = (group + "/").startsWith(root + "/") && !group.contains("..");
        String below = isBelow ? group.substring(root.length()) : "";
        Path innermost = mount.point().resolve(below.replaceFirst("^/+", "")).normalize();
        List<Path> levels = new ArrayList<>();
        for (Path level = innermost; level != null && level.startsWith(mount.point()); level = level.getParent()) {
            levels.add(level);
        }
        return levels;
    }

    /** Reads a file that a group may not have: the root group of the machine has no limits. */
    static Optional<String> read(Path file) throws IOException {
        return Files.isReadable(file)
                ? Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1))
                : Optional.empty();
    }
}
