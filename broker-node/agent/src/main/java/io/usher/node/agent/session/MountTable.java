package io.usher.node.agent.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What is mounted at one moment. It never touches a file server, so a dead one cannot block it. */
public final class MountTable {
    private static final Set<String> NETWORK_TYPES = Set.of(
            "nfs",
            "nfs4",
            "cifs",
            "smb3",
            "ceph",
            "fuse.ceph",
            "fuse.ceph-fuse",
            "fuse.glusterfs",
            "fuse.sshfs",
            "afs",
            "lustre",
            "beegfs",
            "gpfs",
            "gfs2",
            "ocfs2",
            "9p",
            "virtiofs");
    private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");
    private static final int MAX_LINKS = 40;

    /**
     * One line of mountinfo. Paths are texts, because Java cannot name every folder in every locale.
     *
     * @param source the folder of its file system that it shows
     */
    public record Mount(String device, String source, String point, String type, List<String> options) {
        public boolean isAutomounter() {
            return type.equals("autofs");
        }

        /** Whether the automounter has yet to mount a file system at this very point. */
        public boolean isWaiting() {
            return isAutomounter() && options.contains("direct");
        }

        public boolean isNetwork() {
            return NETWORK_TYPES.contains(type);
        }
    }

    private final Path root;
    private final List<Mount> mounts = new ArrayList<>();

    /** @param root of the machine's files */
    public MountTable(Path root) throws IOException {
        this.root = root;
        for (String line : lines(root.resolve("proc/self/mountinfo"))) {
            List<String> fields = List.of(line.split(" ", -1));
            int end = fields.indexOf("-");
            mounts.add(new Mount(
                    fields.get(2),
                    unescaped(fields.get(3)),
                    unescaped(fields.get(4)),
                    fields.get(end + 1),
                    List.of(fields.get(end + 3).split(",", -1))));
        }
    }

    /** Returns the mount that shows a folder; empty in a chroot, whose root is not listed. */
    public Optional<Mount> of(String folder) {
        String resolved = resolved(folder);
        return mounts.stream()
                .filter(mount -> isWithin(resolved, mount.point()))
                .reduce((one, later) -> later.point().length() >= one.point().length() ? later : one);
    }

    /** Whether a folder is on a file server, or will be once the automounter has mounted it. */
    public boolean isRemote(String folder) {
        return of(folder)
                .filter(mount -> mount.isNetwork() || mount.isAutomounter())
                .isPresent();
    }

    /** Whether a folder belongs to the automounter itself. */
    public boolean isAutomounter(String folder) {
        return of(folder).filter(Mount::isAutomounter).isPresent();
    }

    public boolean isMounted(String point) {
        String resolved = resolved(point);
        return mounts.stream().anyMatch(mount -> mount.point().equals(resolved));
    }

    /** Follows symbolic links, as far as they are on this machine. */
    public String resolved(String folder) {
        Path path = Path.of(folder).normalize();
        for (int links = 0; links < MAX_LINKS; links++) {
            Optional<Path> next = followFirstLink(path);
            if (next.isEmpty()) {
                break;
            }
            path = next.get();
        }
        return path.toString();
    }

    private Optional<Path> followFirstLink(Path path) {
        Path reached = Path.of("/");
        for (Path name : path) {
            reached = reached.resolve(name);
            String point = reached.toString();
            if (mounts.stream()
                    .anyMatch(mount -> mount.point().equals(point) && (mount.isNetwork() || mount.isAutomounter()))) {
                break;
            }
            Path file = root.resolve(point.substring(1));
            if (Files.isSymbolicLink(file)) {
                return Optional.of(reached.resolveSibling(target(file))
                        .resolve(reached.relativize(path))
                        .normalize());
            }
        }
        return Optional.empty();
    }

    private static Path target(Path link) {
        try {
            return Files.readSymbolicLink(link);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether it is the other folder, or below it. */
    public static boolean isWithin(String folder, String other) {
        return (folder + "/").startsWith(other.endsWith("/") ? other : other + "/");
    }

    /** Both fstab and the kernel write a space as \040. */
    public static String unescaped(String field) {
        return OCTAL.matcher(field)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
    }

    /** Returns none for a missing file. Comments may be in any encoding. */
    public static List<String> lines(Path file) throws IOException {
        return Files.isRegularFile(file)
                ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                        .lines()
                        .toList()
                : List.of();
    }
}
