package io.usher.node.agent.slice;

import io.usher.node.agent.load.LoadSample;
import io.usher.proto.v1.UserQuota;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes a pool's quota as drop-ins of systemd, so that it holds from the first moment of any login, and while the
 * agent is away. They are in /run, and so never become part of a template.
 */
record QuotaFiles(ControlGroups groups) {
    /** Right after systemd's own defaults, so that an administrator's drop-ins win. */
    static final String NAME = "11-usher.conf";

    private static final String HEAD = "# Written by the agent of Usher. Change the settings of its pool instead.\n";
    private static final Pattern SWAP = Pattern.compile("SwapTotal:\\s+(\\d+) kB");
    private static final int ALL = 100;
    private static final int MAX_SWAP_PERCENT = 50;

    /** Returns whether a file has changed. */
    boolean write(UserQuota quota, LoadSample host) throws IOException {
        Map<Path, String> wanted = wanted(quota, host);
        boolean hasChanged = false;
        try (Stream<Path> units = Files.list(systemd().resolve("system"))) {
            for (Path file : units.map(unit -> unit.resolve(NAME)).toList()) {
                if (!wanted.containsKey(file) && Files.exists(file)) {
                    Files.delete(file);
                    hasChanged = true;
                }
            }
        }
        for (Map.Entry<Path, String> file : wanted.entrySet()) {
            String text = HEAD + file.getValue();
            if (!Files.exists(file.getKey()) || !Files.readString(file.getKey()).equals(text)) {
                Files.createDirectories(file.getKey().getParent());
                Files.writeString(file.getKey(), text);
                Files.setPosixFilePermissions(file.getKey(), PosixFilePermissions.fromString("rw-r--r--"));
                hasChanged = true;
            }
        }
        return hasChanged;
    }

    private Map<Path, String> wanted(UserQuota quota, LoadSample host) throws IOException {
        Map<Path, String> files = new HashMap<>();
        // By default systemd stops a whole unit when the kernel kills one of its programs, even the session bus.
        files.put(systemd().resolve("user.conf.d").resolve(NAME), "[Manager]\nDefaultOOMPolicy=continue\n");
        files.put(dropIn("session-.scope"), "[Scope]\nOOMPolicy=continue\n");
        OomScores.SESSION_HOSTS.forEach(unit -> files.put(dropIn(unit), "[Service]\nOOMPolicy=continue\n"));
        long memory = host.memoryTotalBytes() / ALL * quota.getMemoryPercent();
        boolean isLimited = quota.getMemoryPercent() < ALL;
        String others = otherLimits(quota, host);
        files.put(dropIn("user-.slice"), others + (isLimited ? "MemoryMax=" + memory + "\n" : ""));
        // A file of the same name for one slice replaces that for all.
        groups.systemUids().forEach(uid -> files.put(dropIn("user-" + uid + ".slice"), ""));
        for (long uid : isLimited ? groups.users() : List.<Long>of()) {
            // A new limit below what a user has would kill programs at once, so it waits.
            String former =
                    UserProcess.text(groups.slice(uid).resolve("memory.max")).strip();
            boolean isLowered = former.equals("max") || (!former.isEmpty() && Long.parseLong(former) > memory);
            if (isLowered && Unit.accountedBytes(groups.slice(uid)) > memory) {
                files.put(
                        dropIn("user-" + uid + ".slice"),
                        others + "MemoryMax=" + former.replace("max", "infinity") + "\n");
            }
        }
        return files;
    }

    private String otherLimits(UserQuota quota, LoadSample host) throws IOException {
        // Any weight turns the controller on, which then divides busy processors by user and not by thread.
        StringBuilder text = new StringBuilder("[Slice]\nCPUWeight=100\n");
        if (quota.getCpuPercent() > 0) {
            text.append("CPUQuota=")
                    .append(quota.getCpuPercent() * host.processors())
                    .append("%\n");
        }
        long kernelTasks = Math.min(kernelLimit("threads-max"), kernelLimit("pid_max"));
        text.append("TasksMax=")
                .append(Math.min(quota.getTasks(), kernelTasks / 3))
                .append('\n');
        if (quota.getMemoryPercent() < ALL) {
            // MemoryMax does not count swap.
            long swap = SWAP.matcher(Files.readString(groups.proc().resolve("meminfo")))
                    .results()
                    .mapToLong(kibibytes -> Long.parseLong(kibibytes.group(1)) << 10)
                    .sum();
            long share = swap / ALL * Math.min(quota.getMemoryPercent(), MAX_SWAP_PERCENT);
            text.append("MemorySwapMax=").append(share).append('\n');
        }
        return text.toString();
    }

    /** These files give nothing after a first short read, which Files.readString begins with. */
    private long kernelLimit(String name) throws IOException {
        return Long.parseLong(
                Files.readAllLines(groups.proc().resolve("sys/kernel/" + name)).getFirst());
    }

    private Path systemd() {
        return groups.root().resolve("run/systemd");
    }

    private Path dropIn(String unit) {
        return systemd().resolve("system/" + unit + ".d").resolve(NAME);
    }
}
