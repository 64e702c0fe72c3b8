package io.usher.node.agent.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.agent.load.LoadSample;
import io.usher.proto.v1.UserQuota;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuotaFilesTest {
    private static final String ALL = "run/systemd/system/user-.slice.d/" + QuotaFiles.NAME;
    private static final String ANNA = "run/systemd/system/user-70001.slice.d/" + QuotaFiles.NAME;

    private final FakeHost host;

    QuotaFilesTest(@TempDir Path root) throws IOException {
        host = new FakeHost(root);
    }

    @Test
    void limitsPeopleButNoSystemAccount() throws IOException {
        assertThat(write(75, 25, 8_192)).isTrue();

        assertThat(host.read(ALL))
                .contains("MemoryMax=750000\n", "MemorySwapMax=204800\n", "CPUQuota=100%\n", "TasksMax=8192\n");
        assertThat(host.read(ALL.replace("user-", "user-0"))).doesNotContain("=");
        assertThat(host.read(ALL.replace("user-", "user-101"))).doesNotContain("=");
        assertThat(write(75, 25, 8_192)).as("needs another reload").isFalse();
    }

    @Test
    void leavesMostOfTheKernelsTasksToOthers() throws IOException {
        write(100, 0, 1_000_000);

        assertThat(host.read(ALL)).contains("TasksMax=20000\n").doesNotContain("Memory", "CPUQuota");
    }

    @Test
    void aLowerLimitWaitsUntilItsUserIsBelowIt() throws IOException {
        String slice = "sys/fs/cgroup/" + FakeHost.SLICE;
        host.write(slice + "memory.max", "max\n");
        host.write(slice + "memory.stat", "anon 600000\nfile 300000\n");
        write(50, 0, 900);
        assertThat(host.read(ANNA)).contains("MemoryMax=infinity\n", "TasksMax=900\n");

        host.write(slice + "memory.stat", "anon 400000\nfile 300000\n");
        assertThat(write(50, 0, 900)).isTrue();
        assertThat(host.groups.root().resolve(ANNA)).doesNotExist();
    }

    private boolean write(int memory, int cpu, int tasks) throws IOException {
        UserQuota quota = UserQuota.newBuilder()
                .setMemoryPercent(memory)
                .setCpuPercent(cpu)
                .setTasks(tasks)
                .build();
        return new QuotaFiles(host.groups).write(quota, new LoadSample(0, 0, 1_000_000, 4));
    }
}
