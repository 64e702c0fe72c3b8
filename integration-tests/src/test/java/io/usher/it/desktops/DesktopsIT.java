package io.usher.it.desktops;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.usher.it.cluster.Installation;
import io.usher.it.cluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The main story of real desktops is that of {@code scripts/demo --desktops}, which the full run also executes. */
@Tag("desktops")
class DesktopsIT {
    private static final Logger LOG = LoggerFactory.getLogger(DesktopsIT.class);

    @TempDir
    private Path brokers;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void nobodyIsSentToAHostWhereXrdpTakesNoMoreAndADesktopOfXvncIsKept() {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/Xvnc")),
                "this story needs Xvnc: apt install tigervnc-standalone-server");
        List<LabUser> users = List.of(LabUser.of("alice", 1), LabUser.of("bob", 2));
        Path target = Path.of("target").toAbsolutePath();
        Path sourceTree = Path.of("..").toAbsolutePath().normalize();
        try (TestCluster cluster = DesktopStory.clusterWithLongTimeouts().startIn(brokers);
                DesktopLab lab = DesktopLab.start(sourceTree, users)) {
            new FullHostStory(cluster, lab, Installation.ofThisBuild().home(), users, LOG::info)
                    .tell(target.resolve("full-host-logs"));
        }
    }
}
