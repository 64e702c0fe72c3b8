package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.usher.core.model.broker.BrokerId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker on a loop device. A copy of the device's image has only what was synced, like a disk after a power cut. */
class PowerCutTest {
    private static final BrokerId BROKER = new BrokerId("b1");
    private static final long TERM = 1_000;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs", "btrfs"})
    void keepsTheVoteAndTheLog(String fileSystem) throws Exception {
        assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "unsupported here: there are no loop devices");
        Path disk = Files.createDirectory(folder.resolve("disk"));
        run("truncate", "-s", "320M", "before.img");
        run("mkfs." + fileSystem, "-q", "before.img");
        run("mount", "-o", "loop", "before.img", "disk");
        try (TestSite site = new TestSite(disk, 1, TestSite.RARE_SNAPSHOTS)) {
            site.prepare(BROKER, 1);
            for (int megabytes = 0; megabytes < 20; megabytes++) {
                site.commitLarge(BROKER);
            }
            long acknowledged = site.broker(BROKER).appliedIndex();
            RaftStorage storage = site.broker(BROKER).division().orElseThrow().getRaftStorage();
            // Stopped first, since the sync of any other file could take the vote along.
            site.stop(BROKER);
            storage.getMetadataFile().persist(RaftStorageMetadata.valueOf(TERM, RaftPeerId.valueOf("b1")));

            cutPower(fileSystem);

            Replication restarted = site.start(BROKER, false);
            site.awaitPrimary();
            assertThat(restarted.term()).isGreaterThan(TERM);
            assertThat(restarted.appliedIndex()).isGreaterThanOrEqualTo(acknowledged);
        } finally {
            run("umount", "--lazy", "disk");
        }
    }

    private void cutPower(String fileSystem) throws IOException, InterruptedException {
        if (!fileSystem.equals("btrfs")) {
            // Btrfs lacks this call, and commits by itself only every 30 seconds.
            run("xfs_io", "-x", "-c", "shutdown", "disk");
        }
        run("cp", "--sparse=always", "before.img", "after.img");
        run("umount", "disk");
        run("mount", "-o", "loop", "after.img", "disk");
    }

    private void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", List.of(command), output).isZero();
    }
}
