package io.usher.node.agent.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a machine with four processors and 8 GB of which 7 GB are in use, mostly by others. */
class ContainerLoadTest {
    private static final long MEGABYTE = 1 << 20;

    @TempDir
    private Path machine;

    private Path proc;
    private Path groups;

    @BeforeEach
    void startTheMachine() throws IOException {
        proc = machine.resolve("proc");
        groups = machine.resolve("cgroup");
        write("proc/meminfo", "MemTotal: 8388608 kB\nMemAvailable: 1048576 kB\n");
        passes(0);
    }

    @Test
    void tellsWhatAContainerOfVersionTwoMayUseAndUses() throws IOException {
        mount("/ " + groups + " rw - cgroup2 cgroup rw", "0::/\n");
        write("cgroup/memory.max", 1024 * MEGABYTE + "\n");
        write("cgroup/memory.current", 600 * MEGABYTE + "\n");
        write("cgroup/memory.stat", "anon 1\ninactive_file " + 88 * MEGABYTE + "\n");
        write("cgroup/cpu.max", "150000 100000\n");
        write("cgroup/cpu.stat", "usage_usec 1000000\nuser_usec 7\n");
        KernelLoadSource source = new KernelLoadSource(proc);

        // In ten seconds it used three of the fifteen seconds that it might have.
        passes(10);
        write("cgroup/cpu.stat", "usage_usec 4000000\n");

        assertThat(source.sample()).isEqualTo(new LoadSample(200, 512 * MEGABYTE, 1024 * MEGABYTE, 2));
    }

    @Test
    void tellsTheSameOfVersionOne() throws IOException {
        String own = "/docker/4f2a";
        mount(
                own + " " + groups.resolve("memory") + " ro - cgroup cgroup rw,memory\n" + "37 1 0:33 " + own + " "
                        + groups.resolve("cpu") + " ro - cgroup cgroup rw,cpu,cpuacct",
                "5:memory:" + own + "\n4:cpu,cpuacct:" + own + "\n");
        write("cgroup/memory/memory.limit_in_bytes", 1024 * MEGABYTE + "\n");
        write("cgroup/memory/memory.usage_in_bytes", 600 * MEGABYTE + "\n");
        write("cgroup/memory/memory.stat", "inactive_file 0\ntotal_inactive_file " + 88 * MEGABYTE + "\n");
        write("cgroup/cpu/cpu.cfs_quota_us", "50000\n");
        write("cgroup/cpu/cpu.cfs_period_us", "100000\n");
        write("cgroup/cpu/cpuacct.usage", "1000000000\n");
        KernelLoadSource source = new KernelLoadSource(proc);

        passes(10);
        write("cgroup/cpu/cpuacct.usage", "3500000000\n");

        assertThat(source.sample()).isEqualTo(new LoadSample(500, 512 * MEGABYTE, 1024 * MEGABYTE, 1));
    }

    @Test
    void countsTheProcessorsThatAContainerIsBoundTo() throws IOException {
        mount("/ " + groups + " rw - cgroup2 cgroup rw", "0::/\n");
        write("cgroup/cpu.max", "max 100000\n");
        write("cgroup/cpuset.cpus.effective", "0,2-2\n");
        write("cgroup/cpu.stat", "usage_usec 0\n");
        KernelLoadSource source = new KernelLoadSource(proc);

        passes(10);
        write("cgroup/cpu.stat", "usage_usec 5000000\n");

        LoadSample sample = source.sample();
        assertThat(sample.cpuPermille()).isEqualTo(250);
        assertThat(sample.processors()).isEqualTo(2);
        assertThat(sample.memoryTotalBytes()).isEqualTo(8192 * MEGABYTE);
    }

    @Test
    void isBoundByTheGroupsAboveWhereTheContainerSeesThem() throws IOException {
        mount("/ " + groups + " rw - cgroup2 cgroup rw", "0::/pod/container/init.scope\n");
        write("cgroup/pod/container/memory.max", "max\n");
        write("cgroup/pod/memory.max", 2048 * MEGABYTE + "\n");
        write("cgroup/pod/memory.current", 1000 * MEGABYTE + "\n");

        LoadSample sample = new KernelLoadSource(proc).sample();

        assertThat(sample.memoryTotalBytes()).isEqualTo(2048 * MEGABYTE);
        assertThat(sample.memoryUsedBytes()).isEqualTo(1000 * MEGABYTE);
    }

    @Test
    void tellsOfTheWholeMachineThoughTheServiceOfTheAgentHasLimits() throws IOException {
        mount("/ " + groups + " rw - cgroup2 cgroup rw", "0::/init.scope\n");
        write("proc/self/cgroup", "0::/system.slice/usher-agent.service\n");
        write("cgroup/system.slice/usher-agent.service/memory.max", 256 * MEGABYTE + "\n");
        write("cgroup/system.slice/usher-agent.service/cpu.max", "10000 100000\n");
        KernelLoadSource source = new KernelLoadSource(proc);
        passes(10);

        assertThat(source.sample()).isEqualTo(new LoadSample(750, 7168 * MEGABYTE, 8192 * MEGABYTE, 4));
    }

    private void mount(String ofGroups, String ofFirstProcess) throws IOException {
        write("proc/self/mountinfo", "21 1 0:5 / /proc rw - proc proc rw\n36 1 0:32 " + ofGroups + "\n");
        write("proc/1/cgroup", ofFirstProcess);
    }

    /** The machine is busy by three quarters. */
    private void passes(int seconds) throws IOException {
        long ticks = 4 * 100L * seconds;
        write("proc/stat", "cpu " + ticks * 3 / 4 + " 0 0 " + ticks / 4 + " 0 0 0 0\ncpu0 0\ncpu1 0\ncpu2 0\ncpu3 0\n");
    }

    private void write(String file, String text) throws IOException {
        Path path = machine.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
