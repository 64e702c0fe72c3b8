package io.usher.node.agent.slice;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The files of a host with systemd, in a folder. Its users have ids that the test's own account cannot have. */
final class FakeHost {
    static final long UID = 70_001;
    static final String SLICE = "user.slice/user-70001.slice/";
    static final String MANAGER = SLICE + "user@70001.service/";

    final ControlGroups groups;

    FakeHost(Path root) throws IOException {
        groups = new ControlGroups(root);
        write("etc/passwd", "root:x:0:0::/:\nxrdp:x:101:101::/:\nanna:x:70001:70001::/:\n");
        write("proc/self/stat", "");
        write("proc/meminfo", "MemTotal: 1000 kB\nSwapTotal:     400 kB\n");
        write("proc/sys/kernel/threads-max", "60000\n");
        write("proc/sys/kernel/pid_max", "4194304\n");
        write("usr/lib/systemd/user/pipewire.service", "");
        Files.createDirectories(root.resolve("run/systemd/system"));
    }

    /** Adds a process that starts at the time of its id. The traits are nohup, and variables of its environment. */
    void process(String group, long pid, long uid, String traits) throws IOException {
        write("proc/" + pid + "/stat", pid + " (a) b) S" + " 0".repeat(18) + " " + pid + " 0\n");
        write(
                "proc/" + pid + "/status",
                "Name:\ta\nUid:\t%d\t0\nRssAnon:\t  100 kB\nSigIgn:\t000000000000100%d\n"
                        .formatted(uid, traits.contains("nohup") ? 7 : 6));
        write("proc/" + pid + "/environ", traits.replace(' ', '\0') + "\0");
        write("proc/" + pid + "/cgroup", "0::/" + group + "\n");
        write("proc/" + pid + "/oom_score_adj", "0\n");
        Path directory = groups.tree().resolve(group);
        Files.createDirectories(directory);
        Files.writeString(
                directory.resolve("cgroup.procs"), pid + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        for (Path level = directory; level != null && level.startsWith(groups.tree()); level = level.getParent()) {
            Files.writeString(level.resolve("cgroup.events"), "populated 1\n");
        }
    }

    void write(String file, String text) throws IOException {
        Path path = groups.root().resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    String read(String file) throws IOException {
        return Files.readString(groups.root().resolve(file));
    }
}
