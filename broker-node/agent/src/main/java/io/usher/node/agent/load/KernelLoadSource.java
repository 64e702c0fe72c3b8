package io.usher.node.agent.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The load of this machine from {@code /proc/stat} and {@code /proc/meminfo}. In a container these describe the whole
 * machine, so the limits and the usage of its control group are used instead.
 */
public final class KernelLoadSource implements LoadSource {
    private static final int MILLIS = 1000;
    /** Clock ticks a second, which the kernel reports to programs as 100 on every Linux. */
    private static final long MICROS_PER_TICK = 10_000;
    /** An agent that connects pings twice within a tick or two. Over so little time, a busy host looks idle. */
    private static final long MIN_TICKS = 10;

    private final Path proc;
    private final ContainerLoad container;
    private ProcessorTimes before;
    private Optional<ContainerLoad.ProcessorUse> usedBefore;
    private int cpuPermille;

    /**
     * Creates a source for the machine that this process runs on.
     *
     * @throws IOException if the machine has no {@code /proc} as Linux has it
     */
    public KernelLoadSource() throws IOException {
        this(Path.of("/proc"));
    }

    KernelLoadSource(Path proc) throws IOException {
        this.proc = proc;
        this.container = new ContainerLoad(proc);
        this.before = ProcessorTimes.parse(read("stat"));
        this.usedBefore = container.processors(before.processors());
    }

    @Override
    public LoadSample sample() throws IOException {
        ProcessorTimes now = ProcessorTimes.parse(read("stat"));
        Memory machine = Memory.parse(read("meminfo"));
        Memory memory = container.memory(machine).orElse(machine);
        Optional<ContainerLoad.ProcessorUse> used = container.processors(now.processors());
        // The total can also fall, as when a container loses processors.
        if (Math.abs(now.total() - before.total()) >= MIN_TICKS * now.processors()) {
            cpuPermille = used.isPresent() && usedBefore.isPresent()
                    ? permille(now, used.get(), usedBefore.get())
                    : now.permilleSince(before);
            before = now;
            usedBefore = used;
        }
        int processors = used.map(use -> (int) ((use.milliprocessors() + MILLIS - 1) / MILLIS))
                .orElse(now.processors());
        return new LoadSample(cpuPermille, memory.used(), memory.total(), processors);
    }

    /** Returns the used share of the container's limit. The ticks of all processors tell how much time has passed. */
    private int permille(ProcessorTimes now, ContainerLoad.ProcessorUse used, ContainerLoad.ProcessorUse earlier) {
        long passedMicros = (now.total() - before.total()) * MICROS_PER_TICK / now.processors();
        long allowedMicros = passedMicros * used.milliprocessors() / MILLIS;
        if (allowedMicros <= 0) {
            return 0;
        }
        long permille = (used.usedMicros() - earlier.usedMicros()) * MILLIS / allowedMicros;
        return (int) Math.max(0, Math.min(MILLIS, permille));
    }

    private String read(String file) throws IOException {
        return Files.readString(proc.resolve(file), StandardCharsets.US_ASCII);
    }
}
