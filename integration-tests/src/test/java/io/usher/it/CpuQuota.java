package io.usher.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Limits each of some processes to a share of one core, as a container does. Works with cgroups v1 and v2. */
final class CpuQuota implements AutoCloseable {

    private static final Path V1 = Path.of("/sys/fs/cgroup/cpu");
    private static final Path V2 = Path.of("/sys/fs/cgroup");
    private static final boolean IS_V1 = Files.isDirectory(V1);
    private static final Path ROOT = IS_V1 ? V1 : V2;

    /** Of the default period of 100 ms. */
    private static final int MICROSECONDS_PER_PERCENT = 1_000;

    private final List<Long> limited = new ArrayList<>();

    static boolean isPossible() throws IOException {
        Path controllers = V2.resolve("cgroup.subtree_control");
        return Files.isWritable(ROOT)
                && (IS_V1
                        || (Files.exists(controllers)
                                && Files.readString(controllers).matches("(?s).*\\bcpu\\b.*")));
    }

    void limit(long pid, int percent) throws IOException {
        Path group = Files.createDirectory(group(pid));
        limited.add(pid);
        Files.writeString(
                group.resolve(IS_V1 ? "cpu.cfs_quota_us" : "cpu.max"), "" + percent * MICROSECONDS_PER_PERCENT);
        Files.writeString(group.resolve("cgroup.procs"), "" + pid);
    }

    private static Path group(long pid) {
        return ROOT.resolve("usher-test-" + pid);
    }

    @Override
    public void close() throws IOException {
        for (long pid : limited) {
            for (String member : Files.readAllLines(group(pid).resolve("cgroup.procs"))) {
                Files.writeString(ROOT.resolve("cgroup.procs"), member);
            }
            Files.delete(group(pid));
        }
    }
}
