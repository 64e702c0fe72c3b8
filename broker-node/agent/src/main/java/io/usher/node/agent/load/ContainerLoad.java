package io.usher.node.agent.load;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The limits and the usage of this container's control group (cgroup), versions 1 and 2. */
final class ContainerLoad {
    private static final int MILLIS = 1000;
    private static final long NANOS_PER_MICRO = 1000;
    private static final Pattern RANGE = Pattern.compile("(\\d{1,6})(?:-(\\d{1,6}))?");

    private final ControlGroup memory;
    private final ControlGroup quota;
    private final ControlGroup accounting;
    private final ControlGroup processorSet;

    /**
     * Processor time.
     *
     * @param milliprocessors how much the group may use at a time, in thousandths of a processor
     * @param usedMicros what it has used so far
     */
    record ProcessorUse(long milliprocessors, long usedMicros) {}

    /** Finds the control group of the container. */
    ContainerLoad(Path proc) throws IOException {
        this.memory = ControlGroup.find(proc, "memory");
        this.quota = ControlGroup.find(proc, "cpu");
        this.accounting = ControlGroup.find(proc, "cpuacct");
        this.processorSet = ControlGroup.find(proc, "cpuset");
    }

    /** Returns the memory of the group with the tightest limit below that of the machine; empty without any. */
    Optional<Memory> memory(Memory machine) throws IOException {
        Optional<Memory> tightest = Optional.empty();
        for (Path level : memory.levels()) {
            Optional<Long> limit = number(level, memory.isUnified() ? "memory.max" : "memory.limit_in_bytes");
            long min = tightest.map(Memory::total).orElse(machine.total());
            if (limit.isPresent() && limit.get() > 0 && limit.get() < min) {
                tightest = Optional.of(new Memory(limit.get(), limit.get() - inUse(level)));
            }
        }
        return tightest;
    }

    /** Memory that the kernel would reclaim for a new program counts as free, as for the machine. */
    private long inUse(Path level) throws IOException {
        long charged = number(level, memory.isUnified() ? "memory.current" : "memory.usage_in_bytes")
                .orElse(0L);
        String reclaimable = memory.isUnified() ? "inactive_file" : "total_inactive_file";
        return Math.max(0, charged - field(level, "memory.stat", reclaimable).orElse(0L));
    }

    /** Returns the processor time of the container; empty where it may use all processors of the machine. */
    Optional<ProcessorUse> processors(int ofMachine) throws IOException {
        long min = (long) ofMachine * MILLIS;
        int tightest = -1;
        for (int i = 0; i < quota.levels().size(); i++) {
            Optional<Long> allowed = milliprocessors(quota.levels().get(i));
            if (allowed.isPresent() && allowed.get() < min) {
                min = allowed.get();
                tightest = i;
            }
        }
        Optional<Long> set = processorSet();
        if (set.isPresent() && set.get() < min) {
            min = set.get();
            tightest = 0;
        }
        return tightest < 0 ? Optional.empty() : use(Math.max(1, min), tightest);
    }

    private Optional<ProcessorUse> use(long milliprocessors, int level) throws IOException {
        if (level >= accounting.levels().size()) {
            return Optional.empty();
        }
        Path group = accounting.levels().get(level);
        Optional<Long> used = accounting.isUnified()
                ? field(group, "cpu.stat", "usage_usec")
                : number(group, "cpuacct.usage").map(nanos -> nanos / NANOS_PER_MICRO);
        return used.map(micros -> new ProcessorUse(milliprocessors, micros));
    }

    private Optional<Long> milliprocessors(Path level) throws IOException {
        if (!quota.isUnified()) {
            return ratio(number(level, "cpu.cfs_quota_us"), number(level, "cpu.cfs_period_us"));
        }
        String[] fields = ControlGroup.read(level.resolve("cpu.max"))
                .orElse("max 0")
                .strip()
                .split(" ", -1);
        return fields.length == 2 ? ratio(parse(fields[0]), parse(fields[1])) : Optional.empty();
    }

    private static Optional<Long> ratio(Optional<Long> time, Optional<Long> period) {
        return time.filter(some -> some > 0)
                .flatMap(some -> period.filter(length -> length > 0).map(length -> some * MILLIS / length));
    }

    /** The processors that the container may run on, from a list such as {@code 0-3,7}. */
    private Optional<Long> processorSet() throws IOException {
        if (processorSet.levels().isEmpty()) {
            return Optional.empty();
        }
        Path group = processorSet.levels().get(0);
        String name = processorSet.isUnified() ? "cpuset.cpus.effective" : "cpuset.effective_cpus";
        Matcher ranges = RANGE.matcher(ControlGroup.read(group.resolve(name)).orElse(""));
        long processors = 0;
        while (ranges.find()) {
            long first = Long.parseLong(ranges.group(1));
            processors += ranges.group(2) == null ? 1 : Long.parseLong(ranges.group(2)) - first + 1;
        }
        return processors > 0 ? Optional.of(processors * MILLIS) : Optional.empty();
    }

    private static Optional<Long> number(Path level, String file) throws IOException {
        return ControlGroup.read(level.resolve(file)).flatMap(text -> parse(text.strip()));
    }

    private static Optional<Long> field(Path level, String file, String name) throws IOException {
        return ControlGroup.read(level.resolve(file))
                .orElse("")
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .findFirst()
                .flatMap(line -> parse(line.substring(name.length() + 1).strip()));
    }

    /** Empty for {@code max}, -1 and everything else that is no limit. */
    private static Optional<Long> parse(String text) {
        return text.matches("\\d{1,18}") ? Optional.of(Long.parseLong(text)) : Optional.empty();
    }
}
